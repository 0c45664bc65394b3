# The release from which the tests of the rolling upgrade start.
# shellcheck shell=bash

previous_release=279f5dccc
# The clone is inside this checkout, so that the toolbox and the user postgres can read it.
previous_clone=$here/target/upgrade/$previous_release

# Clones that release, unless an earlier test has. The tests on servers and on Kubernetes thus share one build.
clone_previous_release() {
    [[ ! -e $previous_clone/pgbaton ]] || return 0
    git -C "$here" cat-file -e "$previous_release^{commit}" 2>/dev/null ||
        die "this clone lacks the commit $previous_release, from which the upgrade starts." "Fetch the history: git fetch --unshallow"
    rm -rf -- "$previous_clone"
    git clone --quiet --no-checkout "$here" "$previous_clone"
    git -C "$previous_clone" checkout --quiet --detach "$previous_release"
}
