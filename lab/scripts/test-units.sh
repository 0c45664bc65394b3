#!/usr/bin/env bash
# test-units.sh CHECKOUT ENVIRONMENT start | stop | run FUNCTION [ARGUMENT...]: starts or stops an environment of the tests, or runs one of
# the functions unit_* in it. The package io.pgbaton.lab.suite calls this script, after the project has been built; its class ScriptUnits
# assigns the functions to suites.
set -euo pipefail
here=$1 environment=$2 action=$3
shift 3
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"
cd -- "$here"

# Runs Maven on what is already compiled.
maven() {
    local arguments=(--batch-mode --no-transfer-progress -Dstyle.color=never -Dbuilt "$@")
    if [[ $PGBATON_TEST_MODE == toolbox ]]; then ./pgbaton mvn "${arguments[@]}"; else ./mvnw "${arguments[@]}"; fi
}

unit_format() { maven spotless:check; }

# The coordinator's tests take longest, and have their own Maven, so that they need not wait for those of the libraries. Only the slow tests
# start Quarkus, and need its generated code.
unit_unit-tests() {
    local options=(-Dquarkus.generate-code.skip '-Dgroups=!slow') status=0
    coordinator_tests 'io/pgbaton/coordinator/**/*Test' "${options[@]}" &
    maven --threads 3 --fail-at-end -pl '!failover-coordinator' "${options[@]}" test || status=$?
    wait $! && return $status
}

unit_slow-unit-tests() { maven --fail-at-end -Dgroups=slow test; }

unit_shellcheck() {
    local program=shellcheck where=(./pgbaton toolbox)
    if [[ $PGBATON_TEST_MODE != toolbox ]]; then
        choose_unprivileged_home
        ensure_unpacked shellcheck shellcheck
        program=$unpacked/usr/bin/shellcheck where=()
    fi
    # SC2034 and SC2154 are excluded because the entry script's files share variables, which ShellCheck cannot see in a single file.
    local shellcheck=("$program" --severity=warning "--exclude=SC2034,SC2154")
    # These files are checked one at a time. ShellCheck would otherwise analyze all of them again for each script that loads all.sh.
    printf '%s\n' pgbaton lab/scripts/*.sh lab/kubernetes/{kube,*.sh} | "${where[@]}" xargs --max-args=1 "${shellcheck[@]}"
    "${where[@]}" "${shellcheck[@]}" --external-sources --source-path=SCRIPTDIR \
        .ci/run commit-guard/install.sh lab/scripts/netns/bin/java release/{,etcd/}*.sh release/images/* lab/kubernetes/drivers/run \
        k8s/make-secrets k8s/images/* pipelines/{common.sh,get-command,check,apply,wait,measure,approved} ansible/roles/*/files/*.sh \
        packages/pgbaton/usr/bin/pgbaton packages/*/usr/lib/pgbaton/* \
        share/pgbaton-{archive,hand-over}
}

unit_pyflakes() { ./pgbaton toolbox pyflakes3 lab/kubernetes; }

unit_c-lint() {
    ./pgbaton toolbox clang-format --dry-run --Werror commit-guard/*.c
    ./pgbaton toolbox clang-tidy --quiet commit-guard/*.c -- -std=gnu23 -D_GNU_SOURCE -isystem /usr/include/postgresql/17/server
}

unit_ansible-lint() {
    local collections=$here/target/collections
    mkdir -p "$collections/ansible_collections/pgbaton"
    ln -sfn "$here/ansible" "$collections/ansible_collections/pgbaton/cluster"
    cd ansible
    ../pgbaton toolbox env "ANSIBLE_COLLECTIONS_PATH=$collections" ansible-lint --offline --profile production --nocolor
}

unit_release() {
    ./pgbaton dist --jars
    touch target/.packages
    ./pgbaton toolbox unshare --net release/archive-test.sh "$here/target/packages"
    ./pgbaton toolbox lab/scripts/pipelines-test.sh "$here"
}

unit_demo() { lab/scripts/demo-test.sh "$here"; }

unit_entry-script() { lab/scripts/trouble-test.sh "$here"; }

unit_older-jdk() { lab/scripts/older-jdk-test.sh "$here"; }

unit_unprivileged-demo() { lab/scripts/unprivileged-test.sh "$here" demo; }

unit_unprivileged-suite() { lab/scripts/unprivileged-test.sh "$here" suite; }

unit_quick-start() { lab/scripts/quick-start-test.sh "$here"; }

unit_import() {
    ensure_toolbox
    require_postgres 15
    ./pgbaton toolbox unshare --propagation unchanged --net --pid --fork --kill-child --mount-proc lab/scripts/import-test.sh "$here" "$@"
}

unit_hosts() { ./pgbaton hosts test "$1"; }

unit_rolling-upgrade() { lab/scripts/upgrade-test.sh "$here"; }

unit_mutation() { maven -Pmutation -pl libs/cluster,libs/operations,libs/node,failover-coordinator -am test; }

coordinator_tests() { maven -pl failover-coordinator -am -Dsurefire.failIfNoSpecifiedTests=false "-Dtest=$1" "${@:2}" test; }

unit_model() { coordinator_tests 'io.pgbaton.coordinator.model.*Test' -Dmodel.complete=true; }

unit_kubernetes-pods() { coordinator_tests KubernetesPodsTest; }

unit_worker() { test_jvm io.pgbaton.lab.suite.Worker; }

# test_jvm CLASS: runs a program of the lab's tests. From a network namespace of its own it could not reach Kubernetes.
test_jvm() {
    local java=$here/lab/scripts/netns/bin/java
    [[ $environment == lab ]] || java=java
    cd lab
    ../pgbaton toolbox --no-netns "$java" -Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -ea --sun-misc-unsafe-memory-access=allow \
        --enable-native-access=ALL-UNNAMED -Djqwik.database=target/jqwik-database -cp "$(test_class_path)" "$1"
}

# Succeeds if the file was written during this run of the tests.
is_from_this_run() { [[ -e $1 ]] && (($(stat --format=%Y "$1") >= PGBATON_TEST_BEGUN)); }

start_environment() {
    case $environment in
    lab)
        # The core suite starts only one lab, for which the AOT caches would save less time than their training takes.
        [[ $PGBATON_TEST_SUITE != core ]] || return 0
        [[ ! target/.trained -nt target/.built ]] || return 0
        (test_jvm io.pgbaton.lab.AotTraining)
        touch target/.trained
        ;;
    hosts)
        hosts_can_boot
        is_from_this_run target/.packages || ./pgbaton packages
        ;;
    kustomize | chart | chart_upgrade)
        # An interrupted run has left its cluster.
        stop_environment
        is_from_this_run target/images/test-images.tar || ./pgbaton images --with-test-images
        if [[ $environment == chart_upgrade ]]; then build_earlier_images; fi
        start_kubernetes "${earlier_images[@]}" target/images/{pgbaton,test}-images.tar
        touch target/kubernetes/started
        ;;
    esac
}

stop_environment() {
    [[ $environment == @(kustomize|chart*) && -e target/kubernetes/started ]] || return 0
    "$kube" down
    rm target/kubernetes/started
}

case $environment in
linters | checks | release)
    # With autogroup scheduling (see sched(7)), a nice value applies only within a session, so set the session's too. Nice 10 leaves
    # about a tenth of a CPU while a lab is busy.
    echo 10 2>/dev/null >/proc/self/autogroup || :
    renice -n 10 $$ >/dev/null
    ;;
kustomize | chart | chart_upgrade)
    # shellcheck source=kubernetes.sh
    . "$here/lab/scripts/kubernetes.sh"
    ;;
esac

case $action in
start) start_environment ;;
stop) stop_environment ;;
run) "unit_$1" "${@:2}" ;;
esac
