#!/usr/bin/env bash
# set-version.sh VERSION: sets the version in pom.xml, and in the files that cannot read it from there.
# set-version.sh --check: fails if one of those files, or the changelog, has another version than pom.xml.
set -euo pipefail
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=../lab/scripts/common.sh
. "$here/lab/scripts/common.sh"
cd -- "$here"

# Lists the files that contain the version: the metadata of the Ansible collection and the chart, and the manifests that name an image.
versioned_files() {
    echo ansible/galaxy.yml k8s/chart/Chart.yaml
    grep -rlE --include='*.yaml' --exclude-dir=secrets 'image: pgbaton/' k8s lab/kubernetes
}

# with_version VERSION FILE: prints the file with that version. The collection and the image tags omit the suffix -SNAPSHOT. Named tags are kept.
with_version() {
    sed -E "s,^(version: |appVersion: |.*image: pgbaton/[a-z]+:)[0-9][^ ]*\$,\1${1%-SNAPSHOT}," "$2"
}

# changelog_matches VERSION: succeeds if the first entry of the changelog is for that version. Otherwise prints the heading that it needs.
changelog_matches() {
    local heading expected="## $1 - YYYY-MM-DD"
    [[ $1 != *-SNAPSHOT ]] || expected="## Unreleased (${1%-SNAPSHOT})"
    heading=$(grep -m 1 '^## ' CHANGELOG.md | sed -E 's/[0-9]{4}-[0-9]{2}-[0-9]{2}$/YYYY-MM-DD/')
    [[ $heading == "$expected" ]] || { say "the first entry in CHANGELOG.md must have the heading '$expected'." && return 1; }
}

if [[ $* == --check ]]; then
    version=$(project_version) different=()
    for file in $(versioned_files); do
        [[ $(with_version "$version" "$file") == "$(<"$file")" ]] || different+=("$file")
    done
    ((${#different[@]} == 0)) || die "pom.xml has the version $version, but these files have another one: ${different[*]}" \
        "Run: release/set-version.sh $version"
    changelog_matches "$version"
elif [[ $* =~ ^[0-9]+\.[0-9]+\.[0-9]+(-SNAPSHOT)?$ ]]; then
    sed -i -E "s,<revision>[^<]+</revision>,<revision>$1</revision>," pom.xml
    for file in $(versioned_files); do
        changed=$(with_version "$1" "$file")
        printf '%s\n' "$changed" >"$file"
    done
    say "the version is now $1"
    changelog_matches "$1" || :
else
    die "set-version.sh: expected a version such as 1.2.3 or 1.2.3-SNAPSHOT." "usage: release/set-version.sh VERSION | --check"
fi
