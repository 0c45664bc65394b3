# Starts a Kubernetes cluster of three nodes with pgbaton's images, for the tests and the demo.
# shellcheck shell=bash

# shellcheck source=previous-release.sh
. "$here/lab/scripts/previous-release.sh"

kube=$here/lab/kubernetes/kube
earlier_images=()

# The tests run in the toolbox, which can see the checkout but not this machine's /var. They use nsenter to control the hosts.
PGBATON_TEST_KUBE=$(printf '%s\n' nsenter "--mount=/proc/$$/ns/mnt" env "PGBATON_CACHE=$(realpath -m "$cache")" "$kube")
PGBATON_TEST_IMAGE=pgbaton/etcd:$(image_tag)
export PGBATON_TEST_KUBE PGBATON_TEST_IMAGE PGBATON_TEST_EARLIER_CHART=$previous_clone/k8s/chart
export PGBATON_TEST_KUBECONFIG=$here/target/kubernetes/kubeconfig PGBATON_TEST_KUBECTL=$here/target/kubernetes/kubectl

# Builds the images of the previous release, for the test of the upgrade.
build_earlier_images() {
    clone_previous_release
    env -u PGBATON_TEST_KUBECONFIG "$previous_clone/pgbaton" images
    earlier_images=("$previous_clone/target/images/pgbaton-images.tar")
}

# start_kubernetes ARCHIVE...: starts the cluster, and imports these images. "$kube down" removes it.
start_kubernetes() {
    local kubeconfig
    say "starting Kubernetes with three nodes (logs: /var/log/pgbaton-kube)"
    kubeconfig=$("$kube" up 3)
    trap '"$kube" down' EXIT
    trap 'exit 130' INT TERM HUP
    say "importing the images"
    "$kube" load "$@"
    install -D -m 600 "$kubeconfig" "$PGBATON_TEST_KUBECONFIG"
    install "$cache/kubernetes/programs/bin/kubectl" "$PGBATON_TEST_KUBECTL"
    trap - EXIT
}

# kubernetes_demo [--keep]
kubernetes_demo() {
    [[ $# == 0 || $* == --keep ]] || die "unexpected arguments: $*" "usage: ./pgbaton demo --kubernetes [--keep]"
    "$kube" install
    "$here/pgbaton" images
    ensure_toolbox
    ensure_helm || die "the demo on Kubernetes needs Helm." "Put micromamba on the PATH: https://mamba.readthedocs.io"
    start_kubernetes "$here/target/images/pgbaton-images.tar"
    trap '"$kube" down' EXIT
    cd -- "$here/lab" || exit
    "$here/pgbaton" toolbox java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m -cp 'target/classes:target/lib/*' \
        io.pgbaton.lab.kubernetes.PowerLossDemo
    if (($#)); then
        trap - EXIT
        say "the cluster is still running: use it with '$kube kubectl -n shop ...', and remove it with '$kube down'"
    fi
}
