# Selects the long tests, which are tagged long-SUBJECT. "test all" runs all of them; "test" runs those whose sources have changed since
# they last passed.
# shellcheck shell=bash

# Lists each subject, the hash of its sources when its tests last passed, and the patterns for the paths of those sources.
long_tests=$here/lab/long-tests.txt

# The hash of each subject's sources at the start of this run. Changes made during the run were not tested.
declare -A long_sources=()

# long_candidates SUBJECT: prints the paths of all files that can affect its tests. Unit tests cannot, nor can what "./pgbaton images" writes.
long_candidates() (
    cd -- "$here" || exit
    find -- {,libs/}*/src/main lab/src/test share monitoring -type f ! -path 'lab/src/test/*Test.java'
    [[ $1 != kubernetes ]] || find -- Dockerfile k8s -type f ! -path 'k8s/overlays/lab/*/*' ! -name wal-g
)

# long_patterns SUBJECT: prints the subject's patterns.
long_patterns() { awk -v subject="$1" '/^[a-z]/ { current = $1 } current == subject && /^ +[^ #]/ { print $1 }' "$long_tests"; }

# long_tagged SUBJECT: prints the paths of the files that contain the subject's tag.
long_tagged() (cd -- "$here" && grep -rlF --include='*.java' --exclude='*Test.java' "\"long-$1\"" lab/src/test)

# long_sources_of SUBJECT: prints the paths of the subject's sources. Fails if no file matches its patterns, or none has its tag.
long_sources_of() { long_candidates "$1" | grep -E -f <(long_patterns "$1") && long_tagged "$1"; }

# hash_of_sources SUBJECT: prints a hash of the contents of the subject's sources. Ignores paths, package and import lines, so that moving a
# file is not a change: each file is joined into one line, and these lines are sorted.
hash_of_sources() (
    export LC_ALL=C
    cd -- "$here" && files=$(long_sources_of "$1") || exit
    # shellcheck disable=SC2016 # $0 is awk's
    sort -u <<<"$files" |
        xargs -d '\n' awk 'FNR == 1 && NR > 1 { print "" } !/^(package|import) / { printf "%s\r", $0 } END { print "" }' |
        sort | sha256sum | cut -c1-16
)

# choose_long_tests [all]: sets $long_chosen to the subjects whose tests will run, and $long_left to the others.
choose_long_tests() {
    local subject passed now
    long_chosen=() long_left=()
    while read -r subject passed; do
        now=$(hash_of_sources "$subject") ||
            die "lab/long-tests.txt: no source file matches the patterns of the subject $subject, or no test has the tag long-$subject." \
                "If the files were moved, update the patterns."
        long_sources[$subject]=$now
        if [[ ${1-} == all || $now != "$passed" ]]; then long_chosen+=("$subject"); else long_left+=("$subject"); fi
    done < <(grep '^[a-z]' "$long_tests")
}

# concrete_classes FILE...: prints the name of each test class in these files once. An abstract class is replaced by its subclasses.
concrete_classes() {
    local file class subclasses
    for file; do
        class=$(basename "$file" .java)
        if grep -qE "abstract class $class\b" "$here/$file"; then
            mapfile -t subclasses < <(cd -- "$here" && grep -rlE --include='*.java' "extends $class\b" lab/src/test)
            concrete_classes "${subclasses[@]}"
        else
            echo "$class"
        fi
    done | sort -u
}

# class_passed DIRECTORY CLASS: succeeds if the directory has a complete JUnit report of the class, in which tests ran, and none failed or
# was skipped.
class_passed() {
    local report suite
    for report in "$1"/TEST-*."$2".xml; do
        grep -qs '</testsuite>' "$report" && suite=$(grep -oE -m 1 '<testsuite [^>]*' "$report") || return 1
        [[ $suite == *' tests="'[1-9]* && $suite == *' failures="0"'* && $suite == *' errors="0"'* && $suite == *' skipped="0"'* ]] || return 1
    done
}

# subject_passed all|some SUBJECT: succeeds if the reports show that all of the subject's test classes passed.
subject_passed() {
    local files file class found=0 reports=$here/lab/target/failsafe-reports
    # Failsafe would run these tests in a network namespace, from which Kubernetes cannot be reached.
    [[ $2 != kubernetes ]] || reports=$here/lab/target/surefire-reports
    mapfile -t files < <(long_tagged "$2")
    for class in $(concrete_classes "${files[@]}"); do
        # WalGIT is skipped on most machines, because Debian does not package WAL-G. A run without failures is recorded nevertheless.
        [[ $1 == all && $class == WalGIT ]] || class_passed "$reports" "$class" || return 1
        found=1
    done
    # For this subject, test.sh also gives the tests of the failover model more time.
    if [[ $2 == recovery ]]; then
        mapfile -t files < <(grep -rlE '"model\.(explore|seconds)"' "$here/failover-coordinator/src/test")
        for file in "${files[@]}"; do
            class_passed "$here/target/checks/failover-coordinator/target/surefire-reports" "$(basename "$file" .java)" || return 1
        done
    fi
    ((found))
}

# note_passed all|some: records the chosen subjects whose tests passed, with the sources as they were at the start of this run. The argument
# says whether the whole run passed, or only some of it.
note_passed() {
    local subject noted=()
    for subject in "${long_chosen[@]}"; do
        subject_passed "$1" "$subject" || continue
        sed -i "s/^$subject .*/$subject ${long_sources[$subject]}/" "$long_tests"
        noted+=("$subject")
    done
    ((${#noted[@]} == 0)) || say "the long tests of ${noted[*]} passed, and lab/long-tests.txt was updated: commit it with your change"
}
