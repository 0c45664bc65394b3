#!/usr/bin/env bash
# checks.sh CHECKOUT [MAVEN-ARGUMENTS...]: runs everything that needs no lab: static checks, unit tests, linters, and the tests of the
# archive and the pipelines. Also builds the release files, except for the native executables.
# Works in a copy of the checkout, because labs are running on the checkout's build output, and at a low CPU priority.
set -uo pipefail
here=$1
shift
copy=$here/target/checks
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=toolbox.sh
. "$here/lab/scripts/toolbox.sh"
ensure_toolbox

# With autogroup scheduling (see sched(7)), a nice value applies only within a session, so set the session's too. Nice 10 leaves about a
# tenth of a CPU.
echo 10 2>/dev/null >/proc/self/autogroup || :
renice -n 10 $$ >/dev/null

scripts() {
    # SC2034 and SC2154 are excluded because the entry script's files share variables, which ShellCheck cannot see in a single file.
    [[ ! -x $toolbox/usr/bin/shellcheck ]] ||
        "$copy/pgbaton" toolbox shellcheck --severity=warning --exclude=SC2034,SC2154 --external-sources \
            --source-path=SCRIPTDIR pgbaton lab/scripts/*.sh release/{,etcd/}*.sh release/images/* lab/kubernetes/{kube,*.sh} k8s/make-secrets k8s/images/* \
            pipelines/{common.sh,get-command,check,apply,wait,measure,approved} \
            ansible/roles/*/files/*.sh packages/pgbaton/usr/bin/pgbaton packages/pgbaton-services/usr/lib/pgbaton/service packages/pgbaton-kafka/usr/lib/pgbaton/kafka-broker \
            share/pgbaton-archive
}

python_sources() { [[ ! -x $toolbox/usr/bin/pyflakes3 ]] || "$copy/pgbaton" toolbox pyflakes3 lab/kubernetes/node; }

playbooks() {
    local collections=$copy/target/collections
    [[ -x $toolbox/usr/bin/ansible-lint ]] || return 0
    mkdir -p "$collections/ansible_collections/pgbaton"
    ln -sfn "$copy/ansible" "$collections/ansible_collections/pgbaton/cluster"
    cd ansible && "$copy/pgbaton" toolbox env "ANSIBLE_COLLECTIONS_PATH=$collections" ansible-lint --offline --profile production --nocolor
}

maven() { "$copy/pgbaton" mvn -B -Dstyle.color=never "$@"; }

code() { maven --fail-at-end "$@" verify; }

archive() { "$copy/pgbaton" toolbox unshare --net release/archive-test.sh "$copy/target/packages"; }

pipelines() { "$copy/pgbaton" toolbox lab/scripts/pipelines-test.sh "$copy" >target/pipelines-test.txt; }

failed=0
# part NAME COMMAND...: runs the command with its output in target/NAME.log, and prints the end of the log if it fails.
part() {
    local name=$1 log=$here/target/$1.log
    shift
    ("$@") >"$log" 2>&1 && return
    failed=1
    say "$name: failed; full log: $log"
    grep -vE 'Download(ing|ed) from|^\[INFO\]|^Progress ' "$log" | tail -n 60 >&2
}

rm -rf --one-file-system -- "$copy"
mkdir -p "$copy"
tar -C "$here" --exclude=./.git --exclude=target -cf - . | tar -C "$copy" -xf -
cd -- "$copy" || exit
part scripts scripts
part python python_sources
part playbooks playbooks
part code code "$@"
part dist "$copy/pgbaton" dist --jars
part archive archive
part pipelines pipelines
exit $failed
