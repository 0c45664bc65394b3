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
checkout_name=$(basename -- "$here")-$(printf %s "$here" | cksum | cut -d' ' -f1)
runs=${PGBATON_RUNS:-$cache/runs}/$checkout_name
export PGBATON_RUNS_SEEN_AS=$runs
# The directory of the demo if root runs it without privileges; see unprivileged.sh.
root_demo_home=/var/cache/pgbaton-demo

# The lab's clients run in its JVM, and SCRAM logins (4096 rounds of SHA-256) need the C2 compiler, so it stays enabled.
java_quietly=(java -XX:+UseSerialGC -Djdk.virtualThreadScheduler.parallelism=16 --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)

# Prints the version in pom.xml: 1.2.3 for a release, 1.2.3-SNAPSHOT before it.
project_version() { sed -nE 's,^ *<revision>([^<]+)</revision>.*,\1,p' "$here/pom.xml"; }

# Prints the tag of the images, which is the version without the suffix -SNAPSHOT.
image_tag() { project_version | sed 's/-SNAPSHOT$//'; }

require_directory() {
    mkdir -p "$1" 2>/dev/null && [[ -w $1 ]] || die "cannot write to the cache directory $1." \
        "Free some space, or choose another directory: PGBATON_CACHE=/somewhere ./pgbaton ..."
}

# require_space DIRECTORY MEGABYTES WHAT
require_space() {
    local free
    free=$(($(df --output=avail -k "$1" | tail -n 1) / 1024))
    ((free > $2)) || die "$3 needs $2 MB; $1 has $free MB free." "Free some space, or choose another directory: PGBATON_CACHE=/somewhere ./pgbaton ..."
}

# in_parallel FUNCTION...: runs the functions at the same time. If one fails or this shell is interrupted, ends the others and exits.
in_parallel() {
    local function status=0 jobs=()
    # Job control gives each function its own process group.
    set -m
    for function in "$@"; do
        "$function" </dev/null &
        jobs+=("-$!")
    done
    set +m
    trap 'status=130' INT TERM HUP
    for function in "$@"; do
        ((status != 0)) || wait -n || status=$?
    done
    ((status == 0)) || kill -- "${jobs[@]}" 2>/dev/null || :
    wait 2>/dev/null
    trap - INT TERM HUP
    ((status == 0)) || exit $status
}

# Succeeds if this process can enter the toolbox and start labs, with their namespaces and cgroups.
can_isolate() { (require_lab) 2>/dev/null; }

# Exits with advice unless this process can set up and enter the toolbox. Call it before any download.
require_root() {
    [[ $(uname -s) == Linux ]] || die "the lab needs Linux; this is $(uname -s)." \
        "Run it in a container or a virtual machine:" "$(container_line --privileged)"
    local tool refusal elsewhere="Or run it in a container:"
    for tool in unshare nsenter chroot flock; do
        command -v "$tool" >/dev/null || die "the command '$tool' is missing on this machine." \
            "Install the packages util-linux and coreutils."
    done
    command -v docker >/dev/null || command -v podman >/dev/null ||
        elsewhere="Or install Docker or Podman (neither was found), and run it in a container:"
    ((EUID == 0)) || die "this command needs root on $(uname -n): it installs the servers in a chroot and creates a network namespace." \
        "Run it as root: sudo $here/pgbaton ..." "$elsewhere" "$(container_line --privileged)" "$needs_no_privileges"
    refusal=$(unshare --mount --ipc --propagation private sh -c 'mount -t tmpfs none /tmp && chroot / true' 2>&1) ||
        die "this command needs namespaces and mounts, which root may not create on $(uname -n) ($refusal)." \
            "If this is a container, start it with --privileged:" "$(container_line --privileged)" "$needs_no_privileges"
}

needs_no_privileges="'./pgbaton demo' and './pgbaton test', without further arguments, need no privileges."

# container_line [OPTION]: prints the command that opens a shell in a container with this checkout.
container_line() {
    local engine=docker
    command -v docker >/dev/null || ! command -v podman >/dev/null || engine=podman
    printf '%s run --rm -it --init %s-p 127.0.0.1:8080:8080 -e PGBATON_CONSOLE=0.0.0.0:8080 -v "%s:/pgbaton" -w /pgbaton debian:13' "$engine" "${1:+$1 }" "$here"
}

# Prints the mount point of the cgroup v2 hierarchy. In the hybrid layout, that is /sys/fs/cgroup/unified.
cgroup_root() { awk '$3 == "cgroup2" { print $2; exit }' /proc/self/mounts; }

# Exits with advice unless this process can also create the network and the cgroups of a lab's hosts.
require_lab() {
    local root cap_net_admin=12
    require_root
    ((0x$(awk '$1 == "CapEff:" { print $2 }' /proc/self/status) >> cap_net_admin & 1)) ||
        die "this command needs to configure a network namespace, which root may not do on $(uname -n)." "If this is a container, start it with --privileged."
    root=$(cgroup_root)
    [[ -n $root ]] || die "no cgroup v2 hierarchy is mounted on this machine; the lab needs one to start and stop its hosts." \
        "Mount one: mkdir -p /sys/fs/cgroup/unified && mount -t cgroup2 none /sys/fs/cgroup/unified"
    mkdir -p "$root/pgbaton-lab" 2>/dev/null && [[ -w $root/pgbaton-lab ]] || die "the cgroup v2 hierarchy at $root is not writable." \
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
