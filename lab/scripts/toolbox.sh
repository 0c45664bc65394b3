# The toolbox: a Debian 13 root file system with the servers and the JDK, in the cache directory.
# All of pgbaton runs inside it, so the environment is the same on every machine.
# shellcheck shell=bash

suite=trixie
packages=(
    postgresql-17 etcd-server etcd-client pgbouncer tini iproute2 iptables procps
    patroni python3-etcd pgpool2 pgbackrest zstd
    openjdk-25-jdk-headless ca-certificates ca-certificates-java rpm
)
# Needed only for the tests beyond the core suite, about 500 MB: repmgr, HAProxy, a browser, Ansible and Prometheus.
test_packages=(postgresql-17-repmgr chromium chromium-driver ansible-core openssh-client prometheus prometheus-alertmanager haproxy)
# Needed only to build packages.
pack_packages=(binutils unzip)
# Increment this when the way in which the toolbox is built changes.
toolbox_format=1
# How debootstrap, apt and Maven report a download that failed.
network_failure="Failed getting|Couldn't download|Failed to fetch|Unable to (fetch|locate)|Could not (transfer|resolve|connect)"
network_failure+='|Unknown ?[Hh]ost|Network is unreachable|Connection (refused|reset|timed out)'

# Sets $toolbox to the root directory to run in ("/" with PGBATON_TOOLBOX=host), and builds the toolbox if it is missing.
ensure_toolbox() {
    local directory
    for directory in "$cache" "$cache/data" "$runs" "$HOME/.m2"; do require_directory "$directory"; done
    if [[ ${PGBATON_TOOLBOX-} == host ]]; then
        toolbox=/
        check_host_packages
        return
    fi
    local stamp
    stamp=$(printf '%s\n' "$toolbox_format" "$suite" "${packages[@]}" | sha256sum | cut -c1-12)
    toolbox=$cache/toolbox/$stamp
    if [[ -e $toolbox/etc/pgbaton-toolbox ]]; then return; fi
    mkdir -p "$cache/toolbox"
    exec 9>"$cache/toolbox/.lock"
    flock -n 9 || { say "waiting for another pgbaton process to finish setting up the toolbox"; flock 9; }
    [[ -e $toolbox/etc/pgbaton-toolbox ]] || build_toolbox
    exec 9>&-
}

# Runs a command in the toolbox, on $network. Uses exec, so that the command receives the signals sent to this process.
enter() {
    local joined=() own=()
    case $network in
    own) own=(--net) ;;
    lab) joined=(nsenter "--net=/proc/$(lab_holder)/ns/net") ;;
    hosts) joined=(nsenter "--net=/run/netns/$hosts_network") ;;
    esac
    export PGBATON_NETWORK=$network
    # A lab in its own network namespace uses this descriptor to make its web page reachable from this machine.
    exec 7</proc/self/ns/net
    exec "${joined[@]+"${joined[@]}"}" unshare --mount --ipc --propagation private "${own[@]+"${own[@]}"}" \
        bash "$here/lab/scripts/inside.sh" "$toolbox" "$here" "$runs" "$cache/data" "$@"
}

# Adds the packages that only tests need to an existing toolbox.
ensure_test_packages() {
    add_packages "repmgr, HAProxy, a browser, Prometheus and Ansible for the tests" "${test_packages[*]}" \
        repmgrd chromium chromedriver ansible ssh haproxy promtool prometheus-alertmanager ||
        die "PGBATON_TOOLBOX=host, but this machine lacks packages for the tests." "Install them: apt-get install ${test_packages[*]}"
}

# Software that Debian does not package comes from conda-forge. The functions that install it fail with a message if they cannot.
ensure_s3_server() {
    from_conda seaweedfs seaweedfs weed && { [[ -x $toolbox/usr/bin/weed ]] || ln -sf ../lib/seaweedfs/bin/weed "$toolbox/usr/bin/weed"; }
}

# require_postgres VERSION: installs a major version and its commit guard for a lab that requires it, or exits before anything is built.
require_postgres() {
    case $1 in
    17) ;;
    19) require_unstable_postgres "$1" ;;
    *)
        from_conda "postgresql/$1" "postgresql=$1" postgres ||
            die "this needs PostgreSQL $1, which Debian 13 does not include and which could not be installed." \
                "Installing it from conda-forge requires micromamba on the PATH: https://mamba.readthedocs.io"
        ;;
    esac
    # Only "pgbaton check" supports 14.
    (($1 == 14)) || ensure_commit_guard "$1"
}

# require_unstable_postgres VERSION: installs a major version that neither Debian 13 nor conda-forge has.
require_unstable_postgres() {
    [[ ! -x $toolbox/usr/lib/postgresql/$1/bin/postgres || ($toolbox != / && ! -d $toolbox/usr/include/postgresql/$1) ]] || return 0
    [[ $toolbox != / ]] || die "PGBATON_TOOLBOX=host, but this machine lacks PostgreSQL $1." "Install it in /usr/lib/postgresql/$1."
    add_packages "patchelf, to unpack PostgreSQL $1" patchelf patchelf
    use_apt_proxy
    step "$cache/toolbox/added.log" "installing PostgreSQL $1 from Debian's unstable suites (once, about a minute)" \
        "$here/pgbaton" toolbox "$here/lab/scripts/unstable-postgres.sh" "$1"
}

# Installs the tools that the pipeline scripts call, and the linters: actionlint for GitHub, check-jsonschema for GitLab.
ensure_pipeline_tools() {
    add_packages "curl and jq for the pipeline tests" "curl jq" curl jq &&
        from_conda actionlint actionlint actionlint && from_conda check-jsonschema check-jsonschema check-jsonschema
}

ensure_helm() { from_conda helm kubernetes-helm helm && { [[ -x $toolbox/usr/bin/helm ]] || ln -sf ../lib/helm/bin/helm "$toolbox/usr/bin/helm"; }; }

ensure_api_server() { from_conda kubernetes "kubernetes-server=1.34 kubernetes-client=1.34" kube-apiserver; }

ensure_lab_toolbox() {
    ensure_toolbox
    require_postgres 17
}

# require_lab_postgres ARGUMENT...: installs the other major versions that a lab command with these arguments needs.
require_lab_postgres() {
    if [[ " $* " =~ \ --postgres[\ =](15|16|18|19)\  ]]; then require_postgres "${BASH_REMATCH[1]}"; fi
    if [[ " $* " == *" --upgrade "* ]]; then require_postgres 18; fi
}

# from_conda DIRECTORY "PACKAGE..." COMMAND: installs conda-forge packages in the toolbox's /usr/lib/DIRECTORY, unless COMMAND is there.
from_conda() {
    local folder=$toolbox/usr/lib/$1 log=$cache/toolbox/added.log failed=0 wanted
    read -ra wanted <<<"$2"
    [[ ! -x $folder/bin/$3 ]] || return 0
    if [[ $toolbox == / ]]; then
        say "this machine has no /usr/lib/$1/bin/$3; install it"
        return 1
    fi
    if ! command -v micromamba >/dev/null; then
        say "cannot install $2 from conda-forge: micromamba was not found; install micromamba"
        return 1
    fi
    exec 9>"$cache/toolbox/.lock"
    flock 9
    if [[ ! -x $folder/bin/$3 ]]; then
        say "toolbox: installing $2 (once, a few seconds)"
        # Remove what an interrupted run has left.
        rm -rf --one-file-system -- "$folder"
        # The installed files contain their own path, so relocate them to the path that they have inside the toolbox.
        micromamba create --yes --root-prefix "$toolbox/var/cache/micromamba" --prefix "$folder" \
            --relocate-prefix "/usr/lib/$1" --override-channels --channel conda-forge "${wanted[@]}" </dev/null >>"$log" 2>&1 || failed=1
        rm -rf --one-file-system -- "$toolbox/var/cache/micromamba"
    fi
    exec 9>&-
    ((failed == 0)) || say "$2 could not be installed; see $log"
    return "$failed"
}

# Installs the tools that inspect the files to be packaged.
ensure_pack_packages() {
    add_packages "the packaging tools" "${pack_packages[*]}" readelf unzip ||
        die "PGBATON_TOOLBOX=host, but this machine lacks the packaging tools." "Install them: apt-get install ${pack_packages[*]}"
}

ensure_buildah() {
    add_packages "buildah, to build the images" "buildah netavark skopeo mmdebstrap jq" buildah skopeo mmdebstrap jq ||
        die "PGBATON_TOOLBOX=host, but this machine lacks the tools that build the images." "Install them: apt-get install buildah netavark skopeo mmdebstrap jq"
}

ensure_go() {
    add_packages "Go, to build etcd" golang-go go || die "PGBATON_TOOLBOX=host, but this machine lacks Go." "Install it: apt-get install golang-go"
}

# Builds the etcd of the images from release/etcd, unless that version is in the cache. Sets $etcd_build to its directory in the toolbox.
ensure_etcd_build() {
    local name log=$cache/toolbox/etcd.log
    name=etcd-$(cat "$here"/release/etcd/go.{mod,sum} | sha256sum | cut -c1-12)
    etcd_build=/var/cache/pgbaton/$name
    [[ ! -x $cache/data/$name/etcdctl ]] || return 0
    ensure_go
    step "$log" "building etcd (once, about two minutes)" "$here/pgbaton" toolbox env \
        GOPATH=/var/cache/pgbaton/go GOCACHE=/var/cache/pgbaton/go/cache "$here/release/etcd/build.sh" "$etcd_build"
}

# add_packages WHAT "PACKAGE..." COMMAND...: installs the packages if the toolbox lacks any of the commands. With PGBATON_TOOLBOX=host it
# fails instead, because it must not install packages on the user's machine.
add_packages() {
    local what=$1 log=$cache/toolbox/added.log packages
    read -ra packages <<<"$2"
    shift 2
    ! lacks "$@" || [[ $toolbox != / ]] || return 1
    lacks "$@" || return 0
    exec 9>"$cache/toolbox/.lock"
    flock 9
    if lacks "$@"; then
        use_apt_proxy
        step "$log" "installing $what (once, about a minute)" \
            unshare --mount --propagation private bash -c "$(declare -f install_packages); install_packages \"\$@\"" - "$toolbox" "${packages[@]}"
    fi
    exec 9>&-
}

# Succeeds if the toolbox lacks any of the given commands.
lacks() {
    local tool
    for tool in "$@"; do
        is_installed "$toolbox/usr/bin/$tool" || is_installed "$toolbox/usr/sbin/$tool" || return 0
    done
    return 1
}

# is_installed PROGRAM: a symbolic link is not followed, because an absolute one would lead out of the toolbox, to this machine's programs.
is_installed() { [[ -L $1 || -x $1 ]]; }

check_host_packages() {
    local missing=() tool
    for tool in /usr/lib/postgresql/17/bin/postgres etcd etcdctl pgbouncer pgpool patroni pgbackrest tini ip iptables setpriv java; do
        command -v "$tool" >/dev/null || missing+=("$tool")
    done
    ((${#missing[@]} == 0)) || die "PGBATON_TOOLBOX=host, but this machine lacks: ${missing[*]}" \
        "Install them (apt-get install ${packages[*]})," "or unset PGBATON_TOOLBOX to let pgbaton set up a toolbox in $cache."
    java -version 2>&1 | grep -qE 'version "(2[5-9]|[3-9][0-9])' || die "PGBATON_TOOLBOX=host, but 'java' is not JDK 25 or later." \
        "Put JDK 25 or later first on the PATH, or unset PGBATON_TOOLBOX."
}

build_toolbox() {
    local new=$toolbox.new log=$cache/toolbox/setup.log
    require_space "$cache" 2500 "the toolbox"
    rm -rf --one-file-system -- "$cache"/toolbox/*.new
    # shellcheck disable=SC2064 # $new must expand now
    trap "rm -rf --one-file-system -- '$new'" EXIT
    trap 'exit 130' INT TERM HUP
    : >"$log"
    ensure_debootstrap "$log"
    use_apt_proxy
    say "setting up the toolbox in $toolbox (once; about 750 MB to download and unpack)"
    step "$log" "1/3 installing the base system (Debian 13), about half a minute" \
        debootstrap --variant=minbase --include=ca-certificates "$suite" "$new"
    step "$log" "2/3 installing PostgreSQL 17, Patroni, etcd, PgBouncer, pgpool-II, pgBackRest, JDK 25, about half a minute" \
        unshare --mount --propagation private bash -c "$(declare -f install_packages); install_packages \"\$@\"" - "$new" "${packages[@]}"
    say "toolbox: 3/3 checking the installation"
    check_toolbox "$new" "$log"
    date -u +%FT%TZ >"$new/etc/pgbaton-toolbox"
    mv -- "$new" "$toolbox"
    trap - EXIT INT TERM HUP
    say "toolbox ready"
}

# check_toolbox ROOT LOG: exits unless the main programs are installed.
check_toolbox() {
    local needed
    for needed in usr/bin/javac usr/lib/postgresql/17/bin/postgres usr/bin/etcd usr/sbin/pgbouncer usr/sbin/pgpool usr/bin/patroni \
        usr/bin/pgbackrest usr/bin/tini; do
        is_installed "$1/$needed" || die "the new toolbox is missing $needed." "Full log: $2"
    done
}

ensure_debootstrap() {
    command -v debootstrap >/dev/null && return
    command -v apt-get >/dev/null || die "debootstrap is missing, and this machine has no apt-get to install it with." \
        "Install debootstrap, or run in a container:" "$(container_line --privileged)"
    local with=(debootstrap)
    grep -q '^ID=ubuntu' /etc/os-release && with+=(debian-archive-keyring)
    say "installing debootstrap"
    export DEBIAN_FRONTEND=noninteractive
    apt-get install -y --no-install-recommends "${with[@]}" >>"$1" 2>&1 && return
    apt-get update >>"$1" 2>&1 || true
    apt-get install -y --no-install-recommends "${with[@]}" >>"$1" 2>&1 || failed "$1" "debootstrap could not be installed."
}

# Makes debootstrap use apt's proxy, if this machine has one.
use_apt_proxy() {
    local proxy=''
    [[ -z ${http_proxy-} ]] && command -v apt-config >/dev/null || return 0
    eval "$(apt-config shell proxy Acquire::http::Proxy 2>/dev/null)" || return 0
    [[ -z $proxy || $proxy == DIRECT ]] || export http_proxy=$proxy
}

# step LOG WHAT COMMAND...
step() {
    local log=$1 what=$2
    shift 2
    say "toolbox: $what"
    "$@" </dev/null >>"$log" 2>&1 || failed "$log" "toolbox step failed: $what"
}

failed() {
    tail -n 5 "$1" | sed 's/^/         | /' >&2
    die "$2" "$(advice "$1") Nothing was left half-installed. Fix the problem and run the command again." "Full log: $1"
}

# advice LOG: prints the likely cause and remedy of a failed download or installation, based on its log.
advice() {
    local container='or run pgbaton in a debian:13 container (docs/design/lab.md).'
    if grep -q 'No space left' "$1"; then
        echo "The disk is full."
    elif grep -qE 'Release signed by unknown key|NO_PUBKEY|keyring file not available' "$1"; then
        echo "This machine does not have Debian 13's signing key. Install the package debian-archive-keyring" \
            "from https://packages.debian.org/$suite/debian-archive-keyring, $container"
    elif grep -q 'Operation not permitted' "$1"; then
        echo "This process lacks a privilege. If this is a container, start it with --privileged."
    elif grep -q 'No such script' "$1"; then
        echo "This debootstrap is too old to install Debian 13. Install a newer one, $container"
    elif grep -q 'mounted with noexec or nodev' "$1"; then
        echo "The cache directory is mounted with noexec or nodev. Choose another one: PGBATON_CACHE=/somewhere."
    elif grep -qE 'Release file .* is (not valid yet|expired)' "$1"; then
        echo "Check this machine's clock, which shows $(date -u +'%F %T') UTC."
    elif grep -qE 'Could not get lock|Unable to acquire the dpkg' "$1"; then
        echo "Another program is installing packages on this machine. Wait until it has finished."
    elif grep -qE 'PKIX path|[Cc]ertificate verif(y|ication) failed' "$1"; then
        echo "A server's certificate is not trusted. If a proxy inspects TLS, put its CA certificate into /usr/local/share/ca-certificates."
    elif grep -qE "$network_failure" "$1"; then
        echo "Check the network connection and the proxy setting (http_proxy)."
    else
        echo "The cause is in the last lines of the log."
    fi
}

# Runs in its own mount namespace, so that no mount can be left behind.
install_packages() {
    set -euo pipefail
    local root=$1
    shift
    mount --rbind /dev "$root/dev"
    mount -t proc proc "$root/proc"
    # Prevent the packages from starting servers or creating a PostgreSQL cluster during installation.
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
    chmod 755 "$root/usr/sbin/policy-rc.d"
    mkdir -p "$root/etc/postgresql-common"
    echo 'create_main_cluster = false' >"$root/etc/postgresql-common/createcluster.conf"
    # Copy the CA certificates that this machine's administrator has added.
    find /usr/local/share/ca-certificates -name '*.crt' -exec cp -t "$root/usr/local/share/ca-certificates" {} + 2>/dev/null || true
    export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8 LC_ALL=C.UTF-8
    chroot "$root" apt-get update
    chroot "$root" apt-get install -y --no-install-recommends "$@"
    chroot "$root" update-ca-certificates
    chroot "$root" apt-get clean
    rm -rf "$root"/var/lib/apt/lists/*
    mkdir -p "$root/var/lib/pgbaton" "$root/var/cache/pgbaton"
}
