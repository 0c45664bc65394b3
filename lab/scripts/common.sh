# Shared by the entry script's files: messages, directories, the version, and checks of this machine's prerequisites.
# shellcheck shell=bash

say() { printf 'pgbaton: %s\n' "$*" >&2; }

# die PROBLEM ADVICE...: prints the error and each line of advice, and exits with status 1.
die() {
    printf 'pgbaton: %s\n' "$1" >&2
    shift
    if (($#)); then printf '         %s\n' "$@" >&2; fi
    exit 1
}

# PATH may lack the sbin directories (under su or cron), and chroot is in one of them.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
cache=${PGBATON_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/pgbaton}
# Each checkout has its own directory of runs, so that two checkouts can each run a lab at the same time.
runs=${PGBATON_RUNS:-$cache/runs}/$(basename -- "$here")-$(printf %s "$here" | cksum | cut -d' ' -f1)
export PGBATON_RUNS_SEEN_AS=$runs

# Prints the version in pom.xml: 1.2.3 for a release, 1.2.3-SNAPSHOT before it.
project_version() { sed -nE 's,^ *<revision>([^<]+)</revision>.*,\1,p' "$here/pom.xml"; }

# Prints the tag of the images, which is the version without the suffix -SNAPSHOT.
image_tag() { project_version | sed 's/-SNAPSHOT$//'; }

require_root() {
    [[ $(uname -s) == Linux ]] || die "the lab needs Linux; this is $(uname -s)." \
        "Run it in a container or a virtual machine:" "$(container_line "$@")"
    local tool
    for tool in unshare nsenter chroot flock; do
        command -v "$tool" >/dev/null || die "the command '$tool' is missing on this machine." \
            "Install the packages util-linux and coreutils."
    done
    ((EUID == 0)) && return
    local elsewhere="Or run it in a container:"
    command -v docker >/dev/null || command -v podman >/dev/null ||
        elsewhere="Or install Docker or Podman (neither was found), and run it in a container:"
    die "this command needs root on $(uname -n): it installs the servers in a chroot and creates a network namespace." \
        "Run it as root: sudo $here/pgbaton ..." "$elsewhere" "$(container_line)"
}

container_line() {
    local engine=docker
    command -v docker >/dev/null || ! command -v podman >/dev/null || engine=podman
    printf '%s run --rm -it --init --privileged -v "%s":"%s" -w "%s" -v pgbaton:/root/.cache/pgbaton -v pgbaton-m2:/root/.m2 debian:13 ./pgbaton demo' \
        "$engine" "$here" "$here" "$here"
}

# Prints the mount point of the cgroup v2 hierarchy. In the hybrid layout, that is /sys/fs/cgroup/unified.
cgroup_root() { awk '$3 == "cgroup2" { print $2; exit }' /proc/self/mounts; }

ensure_cgroups() {
    local root
    root=$(cgroup_root)
    [[ -n $root ]] || die "no cgroup v2 hierarchy is mounted on this machine; the lab needs one to start and stop its hosts." \
        "Mount one: mkdir -p /sys/fs/cgroup/unified && mount -t cgroup2 none /sys/fs/cgroup/unified"
    mkdir -p "$root/pgbaton-lab" 2>/dev/null || die "the cgroup v2 hierarchy at $root is not writable." \
        "If this is a container, start it with --privileged."
    [[ -e $root/pgbaton-lab/cgroup.kill ]] || die "this kernel ($(uname -r)) has no cgroup.kill." \
        "The lab needs Linux 5.14 or later."
}

# Prints the ID of the process that holds the running lab's network namespace. Fails if no lab is running.
lab_holder() {
    local run pid
    [[ -s $runs/current ]] || return 1
    run=$(<"$runs/current")
    pid=$(head -n 1 "$(cgroup_root)/pgbaton-lab/$run/network/cgroup.procs" 2>/dev/null) || return 1
    [[ -n $pid && -e /proc/$pid/ns/net ]] && printf '%s\n' "$pid"
}
