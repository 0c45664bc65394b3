#!/usr/bin/env bash
# unprivileged-test.sh CHECKOUT demo | suite: runs a command of the README as an ordinary user with an empty cache, in a copy of the checkout,
# and checks that it leaves no process behind. Needs root.
set -euo pipefail
here=$1
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"

# The system user games exists on every Debian, and runs nothing.
user=games
as_user=(setpriv "--reuid=$user" "--regid=$(id -g $user)" --clear-groups --)

# The second part of test_demo, in new network, IPC and mount namespaces.
run_demo() {
    local home=$1 programs
    ip link set lo up
    mount -t tmpfs -o mode=1777 none /dev/shm
    programs=$(compgen -G "$home/.cache/pgbaton/programs/servers-*/usr/lib/postgresql/17/bin")
    in_home "$home" "$programs/initdb" --no-sync --pgdata=own >/dev/null
    in_home "$home" "$programs/pg_ctl" --pgdata=own --log=own.log --options="-c listen_addresses=* -k ''" --wait start
    # shellcheck disable=SC2064 # the paths must expand now
    trap "in_home '$home' '$programs/pg_ctl' --pgdata=own --mode=immediate stop" EXIT
    in_home "$home" env PGHOST=127.0.0.1 PGPORT=5432 'a clone/lab/scripts/demo-test.sh' "$home/a clone"
    trap - EXIT
    in_home "$home" "$programs/pg_ctl" --pgdata=own --wait stop
    [[ -z $(ls /dev/shm) && $(wc -l </proc/sysvipc/shm) == 1 ]] || die "the demo has left shared memory behind."
}

# in_home HOME COMMAND...: runs a command as the user.
in_home() { "${as_user[@]}" env -i -C "$1" "HOME=$1" PATH=/usr/bin:/bin LANG=C.UTF-8 ${http_proxy:+"http_proxy=$http_proxy"} "${@:2}"; }

# copy_checkout TAR-OPTION...: copies the checkout to the user's home directory.
copy_checkout() {
    mkdir "$home/a clone"
    tar -C "$here" --format=posix --exclude=./.git "$@" -cf - . | tar -C "$home/a clone" -xf -
    chown -R $user "$home"
}

# Runs the demo with the existing build output, beside a PostgreSQL that listens on all addresses.
test_demo() {
    copy_checkout --exclude=./target --exclude=./operator/target
    in_home "$home" install -D /dev/null 'a clone/target/.built'
    # The network namespace has no route to Debian's mirror, so this part of the demo runs first. It also unpacks a JDK, whichever the machine has.
    # shellcheck disable=SC2016 # expands in the inner shell
    in_home "$home" bash -ec 'here=$1 && . "$here/lab/scripts/all.sh" && in_parallel ensure_unpacked_servers unpack_jdk' - "$home/a clone"
    sed -i 's,/usr/lib/jvm/\*,,; s,command -v javac,false,' "$home/a clone/lab/scripts/jdk.sh"
    unshare --net --ipc --mount "$0" "$here" demo "$home"
}

test_suite() {
    copy_checkout --exclude=target
    # Java takes the home directory from /etc/passwd, and the user cannot write to that one.
    in_home "$home" env "MAVEN_OPTS=-Duser.home=$home" 'a clone/pgbaton' test 2>&1 | tee "$home/output"
    grep -q 'left out for lack of privileges: .*FailoverIT' "$home/output" || die "the suite did not name the tests that it left out."
}

if (($# == 3)); then
    run_demo "$3"
    exit
fi

home=$(mktemp -d /var/tmp/pgbaton-user.XXXXXX)
trap 'rm -rf --one-file-system -- "$home"' EXIT
"test_$2"
! pgrep --list-full --uid $user --runstates R,S,D,T || die "the $2 has left these processes behind."
