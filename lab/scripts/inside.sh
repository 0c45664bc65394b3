#!/usr/bin/env bash
# inside.sh TOOLBOX CHECKOUT RUNS DATA COMMAND...
# Runs COMMAND in the toolbox. Started in mount and IPC namespaces of its own: every mount made here, and
# the shared memory that killed servers leave, end with the last process in them.
set -euo pipefail
toolbox=$1 checkout=$2 runs=$3 data=$4
shift 4

bind() {
    [[ -e $2 ]] || mkdir -p "$2"
    mount --rbind "$1" "$2"
}

# merge DIRECTORY: fills it with links to the toolbox's entries, and to the machine's in their place. The toolbox
# keeps what its programs need in order to run.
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
    # What is the system's comes from the toolbox, what is the user's from the machine, in its place.
    for folder in /*; do
        [[ -d $folder && ! -L $folder ]] || continue
        case $folder in
        /bin | /boot | /etc | /lib* | /lost+found | /run | /sbin | /usr | /var) ;;
        *) bind "$folder" "$toolbox$folder" ;;
        esac
    done
    for file in /etc/resolv.conf /etc/hosts /etc/pip.conf; do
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
# The lab's nodes run the command as postgres, who may not enter a checkout below /root.
[[ ! -d $checkout/cli ]] || bind "$checkout/cli" "$prefix/var/lib/pgbaton-command"

environment=(
    "HOME=$HOME"
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    LANG=C.UTF-8 "TERM=${TERM:-dumb}"
)
# The command logs in as psql does. The lab's servers must not see how.
libpq=
[[ " $* " != *' io.pgbaton.cli.Main '* ]] || libpq="${!PG*} SSL_CERT_FILE"
for name in $libpq ${!PGBATON_*} ${!MVNW_*} ${!MAVEN_*} ${!PIP_*} ${!KAFKA_BOOTSTRAP*} CI http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY; do
    [[ -z ${!name-} ]] || environment+=("$name=${!name}")
done
[[ $toolbox != / ]] || environment+=("PATH=$PATH" ${JAVA_HOME+"JAVA_HOME=$JAVA_HOME"})

# A fresh network starts with its loopback down.
if [[ ${PGBATON_NETWORK-} == own ]]; then chroot "$toolbox" /usr/sbin/ip link set lo up; fi
# shellcheck disable=SC2016 # expands inside
exec chroot "$toolbox" /usr/bin/env -i "${environment[@]}" /bin/bash -c 'cd "$1" && shift && exec "$@"' - "$PWD" "$@"
