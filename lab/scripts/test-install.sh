#!/usr/bin/env bash
# test-install.sh CHECKOUT [NAME...]: installs what the tests of these environments and subjects need beyond the core suite.
set -euo pipefail
here=$1
shift
# shellcheck source=all.sh
. "$here/lab/scripts/all.sh"

# Prints the advice for a download from conda-forge that has failed, and exits.
without_conda() {
    die "these tests need programs from conda-forge, and would fail without them." \
        "Put micromamba on the PATH (https://mamba.readthedocs.io), and check the network connection."
}

install_for() {
    local version
    case $1 in
    linters)
        add_packages "the linters for C" "clang-format clang-tidy" clang-format clang-tidy ||
            die "PGBATON_TOOLBOX=host, but this machine lacks the linters for C." "Install them: apt-get install clang-format clang-tidy"
        ;;
    lab)
        ensure_test_packages
        ensure_s3_server || without_conda
        for version in 14 15 16 18; do require_postgres $version; done
        ;;
    operator)
        ensure_helm && ensure_api_server || without_conda
        ;;
    versions)
        require_postgres 19
        ;;
    gateway)
        [[ -s $here/lab/target/keycloak.tar.gz ]] || (cd -- "$here" && ./mvnw --batch-mode --quiet -pl lab -Pkeycloak dependency:copy@keycloak)
        ;;
    release)
        ensure_pack_packages
        ensure_go
        ensure_buildah
        ensure_pipeline_tools && ensure_helm || without_conda
        ;;
    hosts)
        ensure_test_packages
        ensure_pack_packages
        ;;
    kustomize | chart | chart_upgrade)
        ensure_test_packages
        ensure_s3_server && ensure_helm || without_conda
        ;;
    esac
}

for name in "$@"; do
    ensure_toolbox
    install_for "$name"
done
