#!/usr/bin/env bash
# kubernetes.sh CHECKOUT test [TESTS | --from COMMIT] | demo [--keep]: starts a Kubernetes cluster of three nodes with pgbaton's images, runs the
# tests or the demo on it, and removes it. TESTS selects tests, as Maven's -Dtest does.
set -euo pipefail
here=$1 action=$2
shift 2
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=toolbox.sh
. "$here/lab/scripts/toolbox.sh"
# shellcheck source=test-report.sh
. "$here/lab/scripts/test-report.sh"
# shellcheck source=long-tests.sh
. "$here/lab/scripts/long-tests.sh"

kube=$here/lab/kubernetes/kube
work=$here/target/kubernetes
earlier_images=()
all_tests=KubernetesPodsTest,NodeFailureTest,RealClusterTest,EtcdUpgradeTest,PatroniClusterTest,OperatorFailoverIT,OperatorTest,ThreeNodeOverlayTest

# build_earlier COMMIT: builds the images of an earlier version, for the test of the upgrade.
build_earlier() {
    local clone=$here/target/upgrade/$1
    [[ -d $clone ]] || git clone --quiet --no-checkout "$here" "$clone"
    git -C "$clone" checkout --quiet --detach "$1"
    "$clone/pgbaton" images
    export PGBATON_TEST_EARLIER_CHART=$clone/k8s/chart
    earlier_images=("$clone/target/images/pgbaton-images.tar")
}

start_cluster() {
    "$kube" install
    local archives=("${earlier_images[@]}" "$here/target/images/pgbaton-images.tar")
    if [[ $action == test ]]; then
        "$here/pgbaton" images --with-test-images
        archives+=("$here/target/images/test-images.tar")
    else
        "$here/pgbaton" images
    fi
    ensure_toolbox
    ensure_helm
    ensure_s3_server
    [[ $action != test ]] || add_packages "Prometheus for the tests" prometheus prometheus || say "the test of the metrics will fail without Prometheus"
    say "starting Kubernetes with three nodes (logs: /var/log/pgbaton-kube)"
    local kubeconfig
    kubeconfig=$("$kube" up 3)
    trap '"$kube" down' EXIT
    trap 'exit 130' INT TERM HUP
    say "importing the images"
    "$kube" load "${archives[@]}"
    # The tests run in the toolbox, which can see the checkout but not this machine's /var. They use nsenter to control the hosts.
    install -D -m 600 "$kubeconfig" "$work/kubeconfig"
    install "$cache/kubernetes/programs/bin/kubectl" "$work/kubectl"
    PGBATON_TEST_KUBE=$(printf '%s\n' nsenter "--mount=/proc/$$/ns/mnt" env "PGBATON_CACHE=$(realpath "$cache")" "$kube")
    PGBATON_TEST_IMAGE=pgbaton/etcd:$(image_tag)
    export PGBATON_TEST_KUBE PGBATON_TEST_IMAGE PGBATON_TEST_KUBECONFIG=$work/kubeconfig PGBATON_TEST_KUBECTL=$work/kubectl
}

# Overrides test-report.sh's function, to count only the reports of this run.
reports() { find "$here"/{lab,failover-coordinator}/target -path '*-reports/TEST-*.xml' -newer "$work/kubeconfig" "$@"; }

run_tests() {
    local status=0 optional
    "$here/pgbaton" mvn -B -Dstyle.color=never -Dquick -Dunits.skip=false --fail-at-end -pl lab,failover-coordinator -am test \
        "-Dtest=$1" -Dsurefire.failIfNoSpecifiedTests=false 2>&1 | tee "$work/test.log" |
        grep --line-buffered -E '^\[ERROR\]|Tests run|^\[INFO\] Running|^[^[]' || status=1
    count_tests
    note_passed some
    # Debian does not package WAL-G, so its test is the only one that may be skipped.
    optional=$(reports -exec grep -l 'no wal-g is on the PATH' {} + | wc -l) || :
    if ((skipped > 0)); then tell_skipped; fi
    ((tests > 0)) || say "no tests ran: see $work/test.log"
    echo "$((tests - failed - skipped)) passed, $failed failed, $skipped skipped"
    ((status == 0 && tests > 0 && failed == 0 && skipped <= optional))
}

run_demo() {
    cd -- "$here/lab"
    "$here/pgbaton" toolbox java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m -cp 'target/classes:target/lib/*' \
        io.pgbaton.lab.kubernetes.PowerLossDemo
}

case $action:$#:${1-} in
test:0: | test:1:[A-Z]*)
    long_chosen=(kubernetes) long_sources[kubernetes]=$(hash_of_sources kubernetes)
    rm -f "$here"/lab/target/surefire-reports/TEST-*.kubernetes.*.xml
    start_cluster
    run_tests "${1-$all_tests}"
    ;;
test:2:--from)
    git -C "$here" cat-file -e "$2:k8s/chart" 2>/dev/null || die "--from $2: this is not a commit that has the Helm chart." "Name one from 0291604c on."
    long_chosen=()
    build_earlier "$2"
    start_cluster
    run_tests ChartUpgradeTest
    ;;
demo:0:)
    start_cluster
    run_demo
    ;;
demo:1:--keep)
    start_cluster
    run_demo
    trap - EXIT
    say "the cluster is still running: use it with '$kube kubectl -n shop ...', and remove it with '$kube down'"
    ;;
*)
    if [[ $action == test ]]; then
        usage="usage: ./pgbaton test kubernetes [TESTS | --from COMMIT]    TESTS: one or more of $all_tests"
    else
        usage="usage: ./pgbaton demo --kubernetes [--keep]"
    fi
    [[ ${1-} == -h || ${1-} == --help ]] || die "unexpected arguments: $*" "$usage"
    echo "$usage"
    ;;
esac
