#!/usr/bin/env bash
# inside.sh TOOLBOX CHECKOUT RUNS DATA COMMAND...
# Runs COMMAND in the toolbox. Must be started in new mount and IPC namespaces, so that the mounts made here, and any shared memory left by
# killed servers, disappear with the last process.
set -euo pipefail
toolbox=$1 checkout=$2 runs=$3 data=$4
shift 4

bind() {
    [[ -e $2 ]] || mkdir -p "$2"
    mount --rbind "$1" "$2"
}

# merge DIRECTORY: fills the directory with links to the toolbox's entries, overridden by this machine's entries. The entries that the
# toolbox's programs need in order to run are not overridden.
merge() {
    local side entry entries
    [[ ! -L $toolbox$1 ]] || rm -- "$toolbox$1"
    mkdir -p "$toolbox$1"
    for side in toolbox machine; do
        entries=()
        for entry in "$toolbox/.sides/$side$1"/*; do
            case $side:${entry##*/} in
            *:'*' | machine:java* | machine:alternatives | machine:ld.so.* | machine:nsswitch.conf | machine:resolv.conf | machine:hosts) ;;
            *) entries+=("${entry#"$toolbox"}") ;;
            esac
        done
        ((${#entries[@]} == 0)) || ln -sfn -t "$toolbox$1" "${entries[@]}"
    done
}

# "pgbaton check" uses this machine's sockets, users, service files and certificates, as psql would.
show_machine_files() {
    local folder
    mkdir -p "$toolbox/.sides"
    mount -t tmpfs -o mode=755 none "$toolbox/.sides"
    for folder in /etc /var; do
        bind "$toolbox$folder" "$toolbox/.sides/toolbox$folder"
        bind "$folder" "$toolbox/.sides/machine$folder"
        mount -t tmpfs -o mode=755 none "$toolbox$folder"
    done
    for folder in /etc /etc/ssl /etc/ssl/certs /var /var/lib /var/cache; do merge "$folder"; done
    rm -f -- "$toolbox"/var/{run,lib/pgbaton,lib/pgbaton-command,cache/pgbaton}
    ln -s /run "$toolbox/var/run"
    [[ ! -d /run ]] || bind /run "$toolbox/run"
}

if [[ $toolbox != / ]]; then
    # Buildah changes the propagation of the root directory, which must therefore be a mount point.
    [[ " $* " != *'/release/images.sh '* ]] || mount --bind "$toolbox" "$toolbox"
    # System directories come from the toolbox. All others are mounted from this machine, at the same paths.
    for folder in /*; do
        [[ -d $folder && ! -L $folder ]] || continue
        case $folder in
        /bin | /boot | /etc | /lib* | /lost+found | /run | /sbin | /usr | /var) ;;
        *) bind "$folder" "$toolbox$folder" ;;
        esac
    done
    for file in /etc/resolv.conf /etc/hosts; do
        [[ -e $file ]] || continue
        [[ -f $toolbox$file && ! -L $toolbox$file ]] || { rm -f "$toolbox$file" && : >"$toolbox$file"; }
        mount --bind "$(readlink -f "$file")" "$toolbox$file"
    done
    mount -t tmpfs -o mode=1777 none "$toolbox/dev/shm"
    for folder in "$checkout" "$PWD" "$HOME/.m2"; do
        [[ $folder -ef $toolbox$folder ]] || bind "$folder" "$toolbox$folder"
    done
    [[ " $* " != *' io.pgbaton.cli.Main'*' check '* ]] || show_machine_files
fi
prefix=${toolbox%/}
bind "$runs" "$prefix/var/lib/pgbaton"
bind "$data" "$prefix/var/cache/pgbaton"
# The tests write their logs to this directory, which may be below /var.
results=${PGBATON_TEST_RESULTS-}
[[ ! -d $results || $results -ef $prefix$results ]] || bind "$results" "$prefix$results"
# The lab's nodes run the command as the user postgres, who cannot access a checkout below /root.
[[ ! -d $checkout/cli ]] || bind "$checkout/cli" "$prefix/var/lib/pgbaton-command"

environment=(
    "HOME=$HOME"
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    LANG=C.UTF-8 "TERM=${TERM:-dumb}"
)
# The pgbaton command reads libpq's environment variables, as psql does. The lab's servers must not inherit them.
libpq=
[[ " $* " != *' io.pgbaton.cli.Main '* ]] || libpq="${!PG*} SSL_CERT_FILE"
for name in $libpq ${!PGBATON_*} ${!MVNW_*} ${!MAVEN_*} ${!PIP_*} ${!KAFKA_BOOTSTRAP*} CI GOPROXY http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY; do
    [[ -z ${!name-} ]] || environment+=("$name=${!name}")
done
[[ $toolbox != / ]] || environment+=("PATH=$PATH" ${JAVA_HOME+"JAVA_HOME=$JAVA_HOME"})

# The loopback interface of a new network namespace is down.
if [[ ${PGBATON_NETWORK-} == own ]]; then chroot "$toolbox" /usr/sbin/ip link set lo up; fi
# shellcheck disable=SC2016 # expands in the toolbox
exec chroot "$toolbox" /usr/bin/env -i "${environment[@]}" /bin/bash -c 'cd "$1" && shift && exec "$@"' - "$PWD" "$@"
