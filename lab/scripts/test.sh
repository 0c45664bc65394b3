#!/usr/bin/env bash
# test.sh CHECKOUT BEGUN [all]: runs all checks and tests, and prints the totals. The project must already be built. BEGUN is the start time
# of the whole run, in seconds since 1970.
set -uo pipefail
here=$1 begun=$2 which=${3-}
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=toolbox.sh
. "$here/lab/scripts/toolbox.sh"
# shellcheck source=hosts.sh
. "$here/lab/scripts/hosts.sh"
# shellcheck source=long-tests.sh
. "$here/lab/scripts/long-tests.sh"
# shellcheck source=test-report.sh
. "$here/lab/scripts/test-report.sh"
[[ -z $which || $which == all ]] || die "test $which: unknown argument; use 'test', 'test kubernetes' or 'test all'." "To test one module: ./mvnw -pl MODULE -am verify"
# The time limit for the whole run.
minutes=${PGBATON_TEST_MINUTES:-75}
[[ $minutes =~ ^[1-9][0-9]{0,4}$ ]] || die "PGBATON_TEST_MINUTES=$minutes: this must be a number of minutes, such as 75."
ensure_toolbox
ensure_test_packages
ensure_s3_server
ensure_other_postgres
ensure_pipeline_tools
ensure_helm
ensure_api_server
# Install these now, because nothing may be installed while labs are running. If this fails, packaging reports it later.
(ensure_pack_packages && ensure_go && ensure_buildah) || :

reports -delete
find "$here" -path '*/target/test-costs.txt' -delete
choose_long_tests "$which"
# The tests of the subject kubernetes need another lab, and run at the end.
of_labs=("-DexcludedGroups=$(printf 'long-%s\n' "${long_left[@]}" kubernetes | paste -sd,)") of_model=()
if ((${#long_left[@]})); then
    say "not running the long tests of ${long_left[*]}: their sources have not changed since they passed. './pgbaton test all' runs them"
fi
if [[ " ${long_chosen[*]-} " == *' recovery '* ]]; then of_model+=(-Dmodel.explore=120 -Dmodel.seconds=60); fi
if [[ " ${long_chosen[*]-} " == *' access '* ]]; then of_labs+=(-Pkeycloak); fi

# Prints the remaining seconds. "test all" has no time limit, which is 0 for timeout(1).
time_left() {
    local left=$((begun + minutes * 60 - EPOCHSECONDS))
    if [[ $which == all ]]; then echo 0; else echo $((left > 0 ? left : 1)); fi
}

# in_time WHAT COMMAND...: runs the command, and terminates it and its children on Ctrl-C or when the time is up. Reports a timeout.
in_time() {
    local what=$1 status=0
    shift
    timeout --kill-after=60 "$(time_left)" "$@" &
    # shellcheck disable=SC2064 # $! must expand now
    trap "kill $! 2>/dev/null" INT TERM
    wait $! || status=$?
    # A signal interrupts only the wait, so keep waiting until the command has exited.
    while kill -0 $! 2>/dev/null; do wait $! || status=$?; done
    if ((status == 124 || status == 137)); then say "stopped at the time limit of $minutes minutes: $what"; fi
    return $status
}

say "running the tests on real servers, with checks and unit tests in parallel"
setsid --wait timeout --kill-after=60 "$(time_left)" "$here/lab/scripts/checks.sh" "$here" "${of_model[@]+"${of_model[@]}"}" &
checks=$!
trap 'kill $checks 2>/dev/null' EXIT
trap 'exit 130' INT TERM
in_time "the tests on real servers" "$here/pgbaton" mvn -B -Dstyle.color=never -Dquick -Plab -pl lab -am "${of_labs[@]}" verify 2>&1 |
    grep --line-buffered -vE 'Download(ing|ed) from|^\[INFO\] *$|^Progress '
status=${PIPESTATUS[0]}
if ((status == 124 || status == 137)); then tell_unrun; fi

say "waiting for the checks and unit tests"
wait $checks || {
    (($? != 124)) || say "stopped at the time limit of $minutes minutes: checks and unit tests"
    status=1
}

# Test the entry script's error messages. One test counts the toolbox's processes, so the checks must have finished.
say "testing the error messages of ./pgbaton (no root, no network, no disk space)"
trouble=$(in_time "the tests of ./pgbaton's error messages" "$here/lab/scripts/trouble-test.sh" "$here") || status=1
read -r trouble_passed _ trouble_failed _ <<<"${trouble:-0 passed, 1 failed}"

say "running the commands of the quick start"
quick_failed=0
in_time "the quick start" "$here/lab/scripts/quick-start-test.sh" "$here" || quick_failed=1 status=1

# Test the packages and the playbook on three booted hosts, using the packages that checks.sh built.
hosts_passed=0 hosts_failed=0
if ((status == 0)) && hosts_can_boot; then
    say "testing the packages and the playbook on three booted hosts"
    if in_time "the test of the hosts" "$here/target/checks/pgbaton" hosts test; then
        hosts_passed=1
    else
        hosts_failed=1 status=1
    fi
fi

# The reports of these tests replace those in which they were skipped.
if [[ $which == all ]]; then
    say "running the tests on three Kubernetes nodes"
    find "$here/target/checks" -path '*/target/*-reports/TEST-*.kubernetes.*.xml' -exec grep -q '<skipped' {} \; -delete
    in_time "the tests on Kubernetes" "$here/pgbaton" test kubernetes || status=1
elif [[ " ${long_chosen[*]-} " == *' kubernetes '* ]]; then
    say "running the short test on three Kubernetes nodes"
    in_time "the short test on Kubernetes" "$here/pgbaton" test kubernetes OperatorFailoverIT || status=1
fi

count_tests
# Add the results of the pipeline tests, if checks.sh got that far.
if read -r pipelines_passed _ pipelines_failed _ pipelines_skipped _ 2>/dev/null <"$here/target/checks/target/pipelines-test.txt"; then
    tests=$((tests + pipelines_passed + pipelines_failed + pipelines_skipped))
fi
tests=$((tests + 1 + trouble_passed + trouble_failed + hosts_passed + hosts_failed))
if ((skipped > 0)); then tell_skipped; fi
if ((failed > 0)); then tell_failed; fi
failed=$((failed + quick_failed + trouble_failed + hosts_failed + ${pipelines_failed:-0}))
skipped=$((skipped + ${pipelines_skipped:-0}))
# shellcheck disable=SC2310 # only its exit status indicates failure
if ! tell_costs && ((${#long_chosen[@]} == 0)); then
    say "a module's tests used more than twice their CPU budget: make them faster, tag tests of rare cases as long, or raise the budget in lab/test-budgets.txt and explain why"
    status=1
fi
if ((status == 0 && failed == 0 && tests > 0)); then note_passed all; else note_passed some; fi
if ((status != 0)); then say "the test run failed (status $status): see the errors above"; fi
line="$((tests - failed - skipped)) passed, $failed failed"
if ((skipped > 0)); then line+=", $skipped skipped"; fi
echo "$line"
((status == 0 && failed == 0 && tests > 0))
