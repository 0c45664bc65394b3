# Selects the long tests, which are tagged long-SUBJECT. "test all" runs all of them; "test" runs those whose sources have changed since
# they last passed.
# shellcheck shell=bash

# Each line has a subject, the hash of its sources when its tests last passed, and a pattern for the paths of those sources.
long_tests=$here/lab/long-tests.txt

# The hash of each subject's sources at the start of this run. Changes made during the run were not tested.
declare -A long_sources=()

# hash_of_sources PATTERN: prints a hash of the matching files' contents. Ignores paths, package and import lines, so that moving a file is
# not a change. Fails if no file matches.
hash_of_sources() {
    local file files
    cd -- "$here" && files=$(find -- {,libs/}*/src share -type f | grep -E "$1") || return 1
    while read -r file; do
        sed -E '/^(package|import) /d' "$file" | sha256sum
    done <<<"$files" | LC_ALL=C sort | sha256sum | cut -c1-16
}

# choose_long_tests [all]: sets $long_chosen to the subjects whose tests will run, and $long_left to the others.
choose_long_tests() {
    local subject passed pattern now
    long_chosen=() long_left=()
    while read -r subject passed pattern; do
        [[ -n $subject && $subject != '#'* ]] || continue
        now=$(hash_of_sources "$pattern") || die "lab/long-tests.txt: no source file matches '$pattern', the pattern of the subject $subject." \
            "If the files were moved, update the pattern."
        long_sources[$subject]=$now
        if [[ ${1-} == all || $now != "$passed" ]]; then long_chosen+=("$subject"); else long_left+=("$subject"); fi
    done <"$long_tests"
}

# Succeeds if any of a subject's tests was skipped because this machine lacks a prerequisite.
long_skipped() {
    local test
    while read -r test; do
        ! grep -qsE '<skipped' "$here"/lab/target/*-reports/TEST-*."$(basename "$test" .java).xml" || return 0
    done < <(grep -rl --include='*.java' "\"long-$1\"" "$here/lab/src/test")
    return 1
}

# note_passed SUBJECT...: records that the subjects' tests passed with the sources as they were at the start of this run.
note_passed() {
    local line subject pattern chosen=" $* " noted=()
    while read -r line; do
        read -r subject _ pattern <<<"$line"
        if [[ $chosen == *" $subject "* ]] && ! long_skipped "$subject"; then
            line="$subject ${long_sources[$subject]} $pattern" noted+=("$subject")
        fi
        printf '%s\n' "$line"
    done <"$long_tests" >"$long_tests.new"
    mv "$long_tests.new" "$long_tests"
    ((${#noted[@]} == 0)) || say "the long tests of ${noted[*]} passed, and lab/long-tests.txt was updated: commit it with your change"
}
