# Gives each host a cgroup, with cgroup v1 (including the hybrid layout) or cgroup v2.
# shellcheck shell=bash

# Prints the parent directory of the hosts' cgroups in each hierarchy.
cgroup_parents() {
    local controllers path
    if [[ -e /sys/fs/cgroup/cgroup.controllers ]]; then
        # In v2, only the root may have both processes and children with controllers, so the caller's cgroup cannot be the parent.
        enable_controllers /sys/fs/cgroup ||
            die "cannot enable the cgroup v2 controllers in /sys/fs/cgroup: run this on a machine or a virtual machine, not in a container"
        echo /sys/fs/cgroup
    elif [[ -d /sys/fs/cgroup/memory ]]; then
        while IFS=: read -r _ controllers path; do
            path=/sys/fs/cgroup/${controllers:-unified}${path%/}
            [[ ! -d ${path/name=/} ]] || echo "${path/name=/}"
        done </proc/self/cgroup
    else
        die "no cgroup hierarchy is mounted at /sys/fs/cgroup"
    fi
}

is_cgroup_v2() { [[ $(<"$state/cgroups") == /sys/fs/cgroup ]]; }

# enable_controllers CGROUP: makes the controllers that the kubelet uses available to the children of a v2 cgroup.
enable_controllers() {
    local controller
    for controller in cpu cpuset memory pids io hugetlb; do
        ! grep -qw $controller "$1/cgroup.controllers" || echo "+$controller" >"$1/cgroup.subtree_control" || return
    done
}

# join_cgroups HOST: moves this shell into the host's cgroups.
join_cgroups() {
    local parent group file
    while read -r parent; do
        group=$parent/kube-$1
        mkdir -p "$group"
        for file in cpuset.cpus cpuset.mems; do
            is_cgroup_v2 || [[ ! -e $parent/$file ]] || cat "$parent/$file" >"$group/$file"
        done
        # By default a whole host would get the same share of the CPU as a single busy process.
        [[ ! -e $group/cpu.shares ]] || echo 8192 >"$group/cpu.shares"
        [[ ! -e $group/cpu.weight ]] || echo 800 >"$group/cpu.weight"
        echo $BASHPID >"$group/cgroup.procs"
    done <"$state/cgroups"
}

# delegate_cgroup HOST: moves this shell to a leaf, like systemd's system.slice. In v2, the kubelet can then use controllers below the
# host's cgroup. In v1, each thread of the kubelet and containerd would otherwise get half as much CPU time as all pods together.
delegate_cgroup() {
    local parent group=/sys/fs/cgroup/kube-$1
    if ! is_cgroup_v2; then
        while read -r parent; do
            group=$parent/kube-$1
            # The kubelet expects to have the same path in these two hierarchies.
            [[ -e $group/cpu.shares || -e $group/memory.stat ]] || continue
            mkdir "$group/init"
            echo $BASHPID >"$group/init/cgroup.procs"
        done <"$state/cgroups"
        return
    fi
    mkdir "$group/init"
    echo $BASHPID >"$group/init/cgroup.procs"
    enable_controllers "$group"
}

# Mounts the hierarchies inside a host, where its own cgroup is the root.
mount_cgroups() {
    local controllers
    if is_cgroup_v2; then
        mount -t cgroup2 cgroup2 /sys/fs/cgroup
        return
    fi
    mount -t tmpfs tmpfs /sys/fs/cgroup
    while IFS=: read -r _ controllers _; do
        [[ $controllers ]] || continue
        mkdir "/sys/fs/cgroup/${controllers#name=}"
        mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controllers#name=}"
        # The usual links for controllers that share a hierarchy, such as cpu,cpuacct.
        [[ $controllers != *,* ]] || tr , '\n' <<<"$controllers" | xargs -I{} ln -s "$controllers" /sys/fs/cgroup/{}
    done </proc/self/cgroup
}

# remove_cgroups HOST: kills all processes of the host.
remove_cgroups() {
    local parent end=$((SECONDS + 60))
    while read -r parent; do
        while [[ -e $parent/kube-$1 ]] && ! find "$parent/kube-$1" -depth -type d -exec rmdir {} + 2>/dev/null; do
            ((SECONDS < end)) || die "processes of $1 are still running in $parent/kube-$1"
            { find "$parent/kube-$1" -name cgroup.procs -exec cat {} + | sort -n | xargs --no-run-if-empty kill -9; } 2>/dev/null || true
            sleep 0.1
        done
    done <"$state/cgroups"
}
