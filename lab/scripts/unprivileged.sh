# Runs the lab without privileges: with unpacked servers, as one user, on this machine's loopback interface, and without cgroups.
# shellcheck shell=bash

# The options of "demo" and "lab up" that need no privileges.
unprivileged_options='( (--keep|--colocated|--no-services|--nodes[ =][^ ]*|--postgres[ =]17|--engine[ =]streaming))*'

# Sets $unprivileged_home to the directory for the lab's files, and $as_lab_user to the prefix that runs a command as the lab's user.
# PostgreSQL refuses to run as root, so root runs the whole lab as the user nobody, who usually cannot enter root's home directory.
choose_unprivileged_home() {
    unprivileged_home=$cache as_lab_user=()
    if ((EUID == 0)); then
        as_lab_user=(setpriv --reuid=65534 --regid=65534 --clear-groups --)
        [[ -n ${PGBATON_CACHE-} ]] || unprivileged_home=$root_demo_home
    fi
    unpack_home=$unprivileged_home/programs
    unprivileged_runs=${PGBATON_RUNS:-$unprivileged_home/unprivileged/runs}/${checkout_name//[^[:alnum:]_.-]/-}
}

ensure_unpacked_servers() { ensure_unpacked servers postgresql-17 postgresql-client-17 etcd-server pgbouncer tini procps; }

# The JIT compiler's libraries are not unpacked.
finish_servers() { rm -f -- "$unpacked"/usr/lib/postgresql/17/lib/llvmjit.so; }

# Fails with advice unless the lab's user can work in the lab's directory.
check_unprivileged_home() {
    local directory
    [[ $(uname -s) == Linux ]] || die "the lab needs Linux; this is $(uname -s)." "Run it in a container:" "$(container_line)"
    id -un >/dev/null 2>&1 || die "the user ID $EUID has no name in /etc/passwd, which PostgreSQL requires." "Run the command as root, or as a user with a name."
    "${as_lab_user[@]}" true 2>/dev/null || die "PostgreSQL refuses to run as root, and this process may not switch to another user." \
        "Run the command as an ordinary user, or do not drop the container's default capabilities."
    for directory in "$unprivileged_home" "${unprivileged_runs%/*}"; do
        [[ $directory =~ ^/[[:alnum:]_./@+-]*$ ]] || die "the lab cannot use the directory '$directory': it needs an absolute path without spaces or quotes." \
            "Choose another directory: PGBATON_CACHE=/somewhere ./pgbaton ..."
        (umask 022 && require_directory "$directory")
        "${as_lab_user[@]}" test -x "$directory" || die "the user nobody, who runs the servers, cannot enter $directory." \
            "Choose another directory: PGBATON_CACHE=/somewhere ./pgbaton ..."
    done
}

# Copies the build output to $staged, where the lab's user can read it whatever the permissions of the checkout are.
stage_build() {
    local outputs=({health-monitor,failover-coordinator,pool-configurator,gateway}/target/quarkus-app cli/target/lib lab/target/{classes,lib} lab/broker/target/lib)
    staged=$unprivileged_home/unprivileged/builds/${checkout_name//[^[:alnum:]_.-]/-}
    [[ ! $staged/.built -nt $here/target/.built ]] || return 0
    rm -rf -- "$staged"
    mkdir -p "$staged"
    (cd -- "$here" && cp -R --parents --preserve=timestamps -- "${outputs[@]}" cli/target/pgbaton-cli-*.jar "$staged/")
    chmod -R a+rX "$staged"
    give_to_lab_user "$staged/cli/target/aot"
    touch "$staged/.built"
}

give_to_lab_user() {
    mkdir -p -- "$@"
    ((EUID != 0)) || chown 65534:65534 -- "$@"
}

# run_unprivileged_lab ARGUMENT...: runs a command of the lab.
run_unprivileged_lab() {
    local servers data
    choose_unprivileged_home
    [[ $1 == demo || ${2-} == up || -s $unprivileged_runs/current ]] ||
        die "no lab without privileges is running." "Start one: ./pgbaton lab up" "To use a lab that root has started, run this command as root."
    check_unprivileged_home
    in_parallel ensure_unpacked_servers ensure_built
    ensure_jdk
    "${as_lab_user[@]}" test -x "$jdk/bin/java" || unpack_jdk
    ensure_unpacked_servers
    servers=$unpacked data=$unprivileged_home/unprivileged/data
    umask 022
    stage_build
    give_to_lab_user "$unprivileged_runs" "$data"
    cd /
    # The environment is emptied, so that variables such as PGHOST cannot direct a program to another server.
    exec "${as_lab_user[@]}" env -i "HOME=$data" "PATH=$jdk/bin:$servers/usr/bin:$servers/usr/sbin:/usr/bin:/bin" LANG=C.UTF-8 "TERM=${TERM:-dumb}" \
        ${PGBATON_CONSOLE:+"PGBATON_CONSOLE=$PGBATON_CONSOLE"} "${java_quietly[@]}" -Xmx512m "-Dlab.unpacked=$servers" "-Dlab.runs=$unprivileged_runs" \
        "-Dlab.data=$data" -cp "$staged/lab/target/classes:$staged/lab/target/lib/*" io.pgbaton.lab.Main "$@"
}
