#!/usr/bin/env bash
# pipelines-test.sh CHECKOUT: lints the CI/CD pipelines, and tests those of their scripts that need no cluster; PipelineIT tests the rest.
# Runs in the toolbox, after "./pgbaton dist --jars". Prints "N passed, M failed" to standard output at the end.
set -uo pipefail
here=$1
work=$(mktemp -d /tmp/pgbaton-pipelines.XXXXXX)
trap 'rm -rf --one-file-system -- "$work"' EXIT
PATH=$PATH:/usr/lib/actionlint/bin:/usr/lib/check-jsonschema/bin

# says TEXT COMMAND...: asserts that the command succeeds and prints TEXT.
says() {
    local text=$1 said
    shift
    said=$("$@" 2>&1) && [[ $said == *"$text"* ]] || { printf '%s\nshould succeed and print: %s\n%s\n' "$*" "$text" "$said" && exit 1; }
}

# refuses TEXT COMMAND...: asserts that the command fails and prints TEXT.
refuses() {
    local text=$1 said
    shift
    ! said=$("$@" 2>&1) && [[ $said == *"$text"* ]] || { printf '%s\nshould fail and print: %s\n%s\n' "$*" "$text" "$said" && exit 1; }
}

# Sets COMMAND_URL and COMMAND_SHA256 to the command archive that was just built, as a user would.
name_command() {
    local archive=("$here"/target/dist/pgbaton-command-*.tar.gz)
    COMMAND_URL=file://${archive[0]}
    COMMAND_SHA256=$(awk -v name="${archive[0]##*/}" '$2 == name { print $1 }' "$here/target/dist/SHA256SUMS")
    export COMMAND_URL COMMAND_SHA256
}

# Creates a user's repository in the current directory, and downloads the command into it.
repository() {
    cp -r "$here/pipelines" "$here/k8s" .
    name_command
    says 'pgbaton ' pipelines/get-command
}

gitlab_lint() { check-jsonschema --builtin-schema vendor.gitlab-ci "$@"; }

should_lint_the_pipelines_for_github() {
    actionlint "$here"/.github/workflows/*.yml "$here/pipelines/github.yml"
}

should_notice_a_broken_pipeline_for_github() {
    # Given
    sed 's/needs: staging/needs: stage/' "$here/pipelines/github.yml" >needs.yml
    sed 's,check staging,check ${{ github.event.pull_request.title }},' "$here/pipelines/github.yml" >title.yml
    # When, then
    refuses 'needs job "stage" which does not exist' actionlint needs.yml
    refuses 'potentially untrusted' actionlint title.yml
}

should_lint_the_pipelines_for_gitlab() {
    gitlab_lint "$here/.gitlab-ci.yml" "$here/pipelines/gitlab.yml"
}

should_notice_a_broken_pipeline_for_gitlab() {
    # Given
    sed 's/resource_group:/resource-group:/' "$here/pipelines/gitlab.yml" >broken.yml
    # When, then
    refuses "'resource-group' was unexpected" gitlab_lint broken.yml
}

should_have_a_checksum_of_each_file_of_a_release() {
    local kind
    cd "$here/target/dist"
    sha256sum --check --strict SHA256SUMS
    diff <(cut -c67- SHA256SUMS | sort) <(find . -mindepth 1 ! -name SHA256SUMS -printf '%P\n' | sort)
    for kind in 'pgbaton-services_*.deb' 'pgbaton-services-*.rpm' 'pgbaton-images-*.tar' 'pgbaton-command-*.tar.gz' 'pgbaton-*.tgz'; do
        compgen -G "$kind" || { echo "no file matches $kind" && exit 1; }
    done
}

should_publish_each_image_of_a_release() {
    # When
    local built
    built=$(tar -xOf "$here"/target/dist/pgbaton-images-*.tar manifest.json | jq -r '.[].RepoTags[0] | capture("/(?<name>[a-z]+):").name' | xargs)
    # Then
    says "for name in $built; do" cat "$here/.github/workflows/release.yml"
}

should_release_only_the_version_that_the_tag_names() {
    # Given
    mkdir lab
    cp -r "$here/lab/scripts" lab/
    cp -r "$here/pgbaton" "$here/release" .
    # When, then
    echo '<revision>1.2.3-SNAPSHOT</revision>' >pom.xml
    refuses "which is not a release version" ./pgbaton dist --jars --tag v1.2.3
    echo '<revision>1.2.3</revision>' >pom.xml
    refuses 'The tag must be v1.2.3' ./pgbaton dist --jars --tag v1.2.4
    refuses 'unknown option' ./pgbaton dist --tag v1.2.3 --jar
}

should_have_the_same_version_in_all_files() {
    "$here/release/set-version.sh" --check
}

should_set_the_version_and_report_a_file_that_differs() {
    # Given
    mkdir lab ansible
    cp -r "$here"/lab/{scripts,kubernetes} lab/
    cp -r "$here"/{release,k8s,pom.xml} .
    cp "$here/ansible/galaxy.yml" ansible/
    echo '## Unreleased (9.8.7)' >CHANGELOG.md
    # When
    release/set-version.sh 9.8.7
    # Then
    says '<revision>9.8.7</revision>' cat pom.xml
    says 'version: 9.8.7' cat ansible/galaxy.yml
    [[ $(grep -rhoE 'pgbaton/[a-z]+:[0-9][0-9.]*' k8s lab/kubernetes | cut -d: -f2 | sort -u) == 9.8.7 ]]
    refuses "must have the heading '## 9.8.7 - YYYY-MM-DD'" release/set-version.sh --check
    echo '## 9.8.7 - 2030-01-31' >CHANGELOG.md
    release/set-version.sh --check
    sed -i 's/:9.8.7$/:9.8.6/' k8s/base/etcd.yaml
    refuses 'have another one: k8s/base/etcd.yaml' release/set-version.sh --check
    refuses 'expected a version' release/set-version.sh v9.8.7
}

should_unpack_no_command_with_another_checksum() {
    # Given
    name_command
    # When, then
    refuses 'the archive was not unpacked' env "COMMAND_SHA256=$(printf %064d 0)" "$here/pipelines/get-command"
    refuses 'set COMMAND_SHA256' env COMMAND_SHA256= "$here/pipelines/get-command"
    refuses 'could not be downloaded' env "COMMAND_URL=file://$PWD/missing" "$here/pipelines/get-command"
    [[ ! -e .pgbaton ]]
}

should_check_the_overlays_without_a_network() {
    # Given
    repository
    # When, then
    says 'in the namespace pgbaton-staging' unshare --net pipelines/check staging
    says 'cluster orders reads' unshare --net pipelines/check production
}

should_refuse_an_overlay_whose_cluster_file_or_objects_are_wrong() {
    # Given
    repository
    sed -i 's/postgres: "3"/postgres: "1"/' k8s/overlays/staging/values.yaml
    sed -i 's,components/guarded,components/guard,' k8s/overlays/production/kustomization.yaml
    # When, then
    refuses 'cluster.yaml:' pipelines/check staging
    refuses 'components/guard' pipelines/check production
}

should_refuse_settings_that_say_too_little_or_too_much() {
    # Given
    cp -r "$here/pipelines" .
    printf 'OVERLAY=a\nCLUSTER_FILE=b\n' >pipelines/both.env
    printf 'CLUSTER_FILE=b\n' >pipelines/nowhere.env
    printf 'OVERLAY=a\nMAX_GAPS=2s\n' >pipelines/typo.env
    printf 'OVERLAY=a\nPATIENCE=0s\n' >pipelines/endless.env
    # When, then
    refuses 'set either CLUSTER_FILE' pipelines/check both
    refuses 'PGBATON_ETCD' pipelines/check nowhere
    refuses "'MAX_GAPS' is not a known setting" pipelines/check typo
    refuses 'is not a valid duration' pipelines/check endless
    refuses 'there is no environment testing' pipelines/check testing
}

should_make_no_switchover_in_an_environment_without_limits() {
    refuses 'no switchover was performed' "$here/pipelines/measure" production
}

should_hand_a_secret_to_the_command_as_a_file_and_remove_it() {
    # Given
    repository
    POSTGRES=3 PGBOUNCER=1 DATABASE=orders k8s/images/pgbaton-cluster-file k8s/base/cluster.yaml >cluster.yaml
    printf 'CLUSTER_FILE=cluster.yaml\nPGBATON_ETCD=https://127.0.0.1:2379\nPATIENCE=1s\n' >pipelines/staging.env
    mkdir temporary
    # When, then: the error shows that the command read the temporary file
    refuses "$PWD/temporary/" unshare --net env "TMPDIR=$PWD/temporary" PGBATON_ETCD_TLS_AUTHORITY_TEXT='no certificate' pipelines/wait staging
    rmdir temporary
}

# The fields are those of GitHub's "Get the review history for a workflow run".
should_take_nothing_for_an_approval_but_one_of_this_environment() {
    # Given
    local review='[{"state":"%s","comment":"","environments":[{"name":"%s"}],"user":{"login":"ann"}}]' answer
    # When, then
    # shellcheck disable=SC2059 # the variable is a printf format
    for answer in '' '[]' '{"message":"Not Found"}' '<html>' "$(printf "$review" rejected production)" "$(printf "$review" approved staging)"; do
        refuses 'no approval of' "$here/pipelines/approved" production <<<"$answer"
    done
    # shellcheck disable=SC2059
    says 'approved by ann' "$here/pipelines/approved" production <<<"$(printf "$review" approved production)"
}

passed=0 failed=0
for test in $(compgen -A function should_); do
    mkdir "$work/$test"
    (set -e && cd "$work/$test" && "$test") >"$work/said" 2>&1 </dev/null
    # As a condition, the subshell would ignore "set -e".
    status=$?
    ((status != 0)) || { passed=$((passed + 1)) && continue; }
    failed=$((failed + 1)) && echo "pipelines-test: $test: failed" >&2
    sed 's/^/  | /' "$work/said" >&2
done
echo "$passed passed, $failed failed"
((failed == 0))
