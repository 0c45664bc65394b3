#!/usr/bin/env bash
# trouble-test.sh CHECKOUT: tests the entry script's error messages, its use without root, and its cleanup after Ctrl-C. Each error must
# give a nonzero exit status, say what failed, where, and what to do, and leave no mounts, processes or partial files behind.
# Prints "N passed, M failed" to standard output at the end. Needs root.
set -uo pipefail
here=$1
cache=${PGBATON_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/pgbaton}
passed=0 failed=0
work=$(mktemp -d /tmp/pgbaton-trouble.XXXXXX)
trap 'rm -rf --one-file-system -- "$work"' EXIT

# expect NAME "PATTERN|PATTERN..." COMMAND...: asserts that the command fails and prints each pattern.
expect() {
    local name=$1 patterns=$2 said status=0 pattern wrong=''
    shift 2
    said=$("$@" 2>&1 </dev/null) || status=$?
    ((status != 0)) || wrong+=" exit status 0;"
    while IFS= read -r -d '|' pattern; do
        grep -qF -- "$pattern" <<<"$said" || wrong+=" did not print '$pattern';"
    done <<<"$patterns|"
    ! grep -qE 'line [0-9]+: |unbound variable|Exception' <<<"$said" || wrong+=" printed an internal error;"
    ! grep -q "$work" /proc/*/mounts 2>/dev/null || wrong+=" left a mount;"
    if [[ -z $wrong ]]; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        printf 'trouble-test: %s:%s output:\n' "$name" "$wrong" >&2
        sed 's/^/  | /' <<<"$said" >&2
    fi
}

# Copy only the entry script and its files, to a place that all users can read.
mkdir -p "$work/door/lab"
cp -r -- "$here/lab/scripts" "$work/door/lab/"
cp -r -- "$here/pgbaton" "$here/release" "$work/door/"
chmod -R a+rX "$work"
nobody=(setpriv --reuid=65534 --regid=65534 --clear-groups env "HOME=$work/nobody" PATH=/usr/bin:/bin)

expect "no root and no container tool" \
    "this command needs root on |Run it as root: sudo $work/door/pgbaton|Docker or Podman|--privileged" \
    "${nobody[@]}" "$work/door/pgbaton" demo --backup

# Root in a container that was started without --privileged. Each command must refuse before it downloads anything.
for command in 'demo --backup' 'demo --kubernetes' 'lab up --tls' 'bench failover' chaos 'test standard' packages images dist toolbox 'hosts up' 'mvn -v'; do
    read -ra words <<<"$command"
    expect "root without privileges: $command" \
        "needs namespaces and mounts|start it with --privileged" \
        setpriv --bounding-set=-sys_admin env "PGBATON_CACHE=$work/untouched" "$work/door/pgbaton" "${words[@]}"
done
[[ ! -e $work/untouched ]] || { failed=$((failed + 1)) && echo "trouble-test: root without privileges: the cache was written to" >&2; }

expect "a demo without privileges in a directory with a space" \
    "cannot use the directory '$work/a b'|PGBATON_CACHE=" \
    "${nobody[@]}" "PGBATON_CACHE=$work/a b" "$work/door/pgbaton" demo

while IFS=: read -r arguments patterns; do
    read -ra words <<<"$arguments"
    expect "test $arguments" "$patterns" "$here/pgbaton" test "${words[@]}"
done <<'CASES'
everything:there is no suite 'everything'|test --help
all --shard 3/2:--shard 3/2 is not a shard|such as 2/12
all --shard:--shard needs a value
all --time-limit 50:the time limit '50' is not a duration|such as 50m
all --resum:unknown option or missing value: --resum
standard FailoverIT:unexpected argument 'FailoverIT'
subject:needs the names of subjects|subject --list
subject backup failovr:there is no subject 'failovr'|The subjects are: backup
only:needs the names of tests|--list
CASES

# A checkout that the user cannot write to, with a fake Maven and a fake JDK. The fake java prints its arguments, and exits with status 3.
clone=$work/clone
cp -r -- "$work/door" "$clone"
mkdir -p "$clone"/{.mvn,share,lab/broker,{events,libs/cluster,cli}/src/main} "$work"/{nobody,jdk{17,25}/bin}
touch "$clone"/{.,cli,lab/broker,libs/cluster}/pom.xml
printf '#!/bin/sh\necho "[INFO] Building pgbaton-cli"\nmkdir -p cli/target/lib && touch cli/target/pgbaton-cli-1.jar\n' >"$clone/mvnw"
for version in 17 25; do
    echo "JAVA_VERSION=\"$version.0.1\"" >"$work/jdk$version/release"
    printf '#!/bin/sh\necho "java %s $*"\nexit 3\n' $version | tee "$work/jdk$version/bin/java" >"$work/jdk$version/bin/javac"
done
expect "test native without the executables" "health-monitor has no native executable|pgbaton dist" "$clone/pgbaton" test native
# Hide this machine's JDKs from the copy, and the means to install one.
sed -i "s,/usr/lib/jvm/\*,,; s,command -v \(javac\|micromamba\|apt-get\),false,; s,^root_demo_home=.*,root_demo_home=/nowhere," "$clone"/lab/scripts/{common,jdk,unpack}.sh
chmod -R a+rX "$work"
chmod a+x "$clone/mvnw" "$work"/jdk*/bin/*
chown 65534 "$work/nobody"
check_with() { "${nobody[@]}" "JAVA_HOME=$work/$1" "$clone/pgbaton" check -h db1; }
first_line_of() { "$@" 2>&1 | sed -n 1p; }

expect "no root and only an old JDK" \
    "needs JDK 25 or later|set JAVA_HOME" \
    check_with jdk17
expect "check without root builds the command and runs it" \
    "build: pgbaton-cli|java 25 |io.pgbaton.cli.Main check -h db1" \
    check_with jdk25
expect "check without root does not build unchanged sources again" \
    "io.pgbaton.cli.Main check -h db1" \
    first_line_of check_with jdk25
printf '#!/bin/sh\necho "[ERROR] Could not transfer artifact"\nexit 1\n' >"$clone/mvnw"
expect "check without root builds changed sources, and has no network" \
    "the build failed|Check the network connection|Full log: $work/nobody/.cache/pgbaton/command/" \
    check_with jdk25
[[ -z $(find "$work/nobody" -name 'sources.*') ]] ||
    { failed=$((failed + 1)) && echo "trouble-test: check without root: a copy of the sources was left behind" >&2; }

# Simulate a machine with few tools. The entry script adds the sbin directories to PATH, so remove that line from the copy.
mkdir -p "$work/few"
for tool in bash dirname readlink basename cksum cut uname; do ln -s "$(command -v "$tool")" "$work/few/$tool"; done
cp -r -- "$work/door" "$work/door-few"
sed -i '/^PATH=/d' "$work/door-few/lab/scripts/common.sh"
expect "a system tool is missing" \
    "the command 'unshare' is missing|util-linux" \
    env "PATH=$work/few" "$work/few/bash" "$work/door-few/pgbaton" demo --backup

expect "a cache directory that cannot be created" \
    "cannot write to the cache directory /proc/nowhere|PGBATON_CACHE=" \
    env PGBATON_CACHE=/proc/nowhere "$here/pgbaton" toolbox true

expect "a disk too small for the toolbox" \
    "the toolbox needs 2500 MB; $work/small has |PGBATON_CACHE=" \
    unshare --mount --propagation private bash -c '
        mkdir -p "$1" && mount -t tmpfs -o size=8m none "$1" && PGBATON_CACHE=$1 exec "$2" toolbox true' \
    - "$work/small" "$here/pgbaton"

expect "no network to fetch the toolbox from" \
    "Check the network connection and the proxy setting (http_proxy).|Fix the problem and run the command again|Full log: $work/cache/toolbox/setup.log" \
    unshare --net env PGBATON_CACHE="$work/cache" "$here/pgbaton" toolbox true
[[ -z $(find "$work/cache/toolbox" -mindepth 1 -maxdepth 1 -type d) ]] ||
    { failed=$((failed + 1)) && echo "trouble-test: no network: a partial toolbox was left behind" >&2; }

# A fake debootstrap that fails as it would on an older or differently configured machine.
mkdir -p "$work/old"
printf '#!/bin/sh\necho "E: $FAILURE"\nexit 1\n' >"$work/old/debootstrap"
chmod +x "$work/old/debootstrap"
old_machine() { env "PATH=$work/old:$PATH" "FAILURE=$1" PGBATON_CACHE="$work/cache" "$here/pgbaton" toolbox true; }

expect "a keyring without Debian 13's key" \
    "does not have Debian 13's signing key|debian-archive-keyring" \
    old_machine "Release signed by unknown key (key id 762F67A0B2C39DE4)"
expect "a debootstrap that does not know Debian 13" \
    "too old to install Debian 13" \
    old_machine "No such script: /usr/share/debootstrap/scripts/trixie"
expect "a failure that has nothing to do with the network" \
    "Tried to extract package|The cause is in the last lines of the log" \
    old_machine "Tried to extract package, but tar failed."

expect "PostgreSQL 18 without micromamba" \
    "this needs PostgreSQL 18|micromamba on the PATH" \
    bash -c 'here=$1 && . "$1/lab/scripts/common.sh" && . "$1/lab/scripts/toolbox.sh" && toolbox=$2 PATH=$2 && require_postgres 18' \
    - "$here" "$work/few"

expect "a PGBATON_JDK that is not a JDK" \
    "PGBATON_JDK=$work/few: this is not a JDK|unset PGBATON_JDK" \
    env PGBATON_JDK="$work/few" "$here/pgbaton" packages

# javac is an absolute link, whose target exists only inside the toolbox.
mkdir -p "$work/partial/usr/bin"
ln -s /only/inside/javac "$work/partial/usr/bin/javac"
# shellcheck disable=SC2016 # expands in the child
expect "an incomplete toolbox, on a machine without a JDK" \
    "the new toolbox is missing usr/lib/postgresql/17/bin/postgres|Full log: setup.log" \
    bash -c 'here=$1 && . "$1/lab/scripts/common.sh" && . "$1/lab/scripts/toolbox.sh" && check_toolbox "$2" setup.log' - "$here" "$work/partial"

# A checkout without the real one's Maven and libraries. The toolbox exists, because the earlier tests ran in it.
cp -r -- "$here/mvnw" "$here/.mvn" "$here/packages" "$work/door/"
expect "packages of a clone where nothing was built yet" \
    "the build failed|no POM in this directory|Full log: $work/door/target/build.log" \
    env "PGBATON_RUNS=$work/runs" "$work/door/pgbaton" packages
expect "no network to build with" \
    "the build failed|Check the network connection and the proxy setting (http_proxy).|Full log: $work/door/target/build.log" \
    unshare --net env -u MAVEN_USER_HOME "HOME=$work/home" "PGBATON_CACHE=$cache" "PGBATON_RUNS=$work/runs" "$work/door/pgbaton" status

# Counts the processes in the toolbox (zombies have no root directory), and the shared memory that can outlive its processes.
left_over() {
    readlink /proc/[0-9]*/root | grep -cF "$cache/toolbox/"
    find /dev/shm -name 'PostgreSQL.*' | wc -l
    wc -l </proc/sysvipc/shm
}

# Ctrl-C signals the foreground process group, so use job control to give the demo its own group. Also reset SIGINT: if the tests run in the
# background, it is ignored, and child processes inherit that.
before=$(left_over) status=0
set -m
env --default-signal=INT "$here/pgbaton" demo >"$work/demo.log" 2>&1 </dev/null &
set +m
for ((i = 0; i < 3000; i++)); do
    ! grep -q 'pgbouncer1 *ready after' "$work/demo.log" || break
    kill -0 $! 2>/dev/null || break
    sleep 0.1
done
kill -INT -- -$!
wait $! || status=$?
if [[ $status == 130 && $(left_over) == "$before" ]]; then
    passed=$((passed + 1))
else
    failed=$((failed + 1))
    printf 'trouble-test: Ctrl-C at a demo: status %s; processes, shared memory before and after: %s, %s\n' \
        "$status" "${before//$'\n'/ }" "$(left_over | xargs)" >&2
    tail -n 20 "$work/demo.log" >&2
fi

echo "$passed passed, $failed failed"
((failed == 0))
