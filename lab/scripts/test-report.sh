# Summarizes a test run from its JUnit reports. A module whose tests never ran is not counted.
# shellcheck shell=bash

reports() { find "$here" -path '*/target/*-reports/TEST-*.xml' "$@" 2>/dev/null; }

# Sets $tests, $failed and $skipped. Counts the elements, because a report's own totals omit the tests of nested classes.
count_tests() {
    read -r tests failed skipped < <(
        reports -exec grep -hoE '^ *<(testcase|failure|error|skipped)\b' {} + |
            awk '{ sum[$1]++ } END { print sum["<testcase"] + 0, sum["<failure"] + sum["<error"], sum["<skipped"] + 0 }'
    )
}

tell_skipped() {
    say "test classes with skipped tests:"
    reports -exec grep -lE '<skipped' {} + | sed 's|.*/TEST-|  |; s|\.xml$||' >&2
}

tell_failed() {
    say "failed tests, with the beginning of each error:"
    reports -exec awk '
        /<testcase / { test = $0; sub(/.*<testcase name="/, "", test); sub(/".*/, "", test) }
        /<(failure|error)[ >]/ { class = FILENAME; sub(/.*TEST-/, "", class); sub(/\.xml$/, "", class)
            print "  " class " " test; left = 16 }
        left > 0 { print "    " substr($0, 1, 400); left-- }
        /<\/(failure|error)>/ { left = 0 }' {} + >&2
}

# Lists the integration test classes that were selected for this run but have no report.
tell_unrun() {
    local file class
    say "test classes that did not run:"
    while read -r file; do
        class=$(basename "$file" .java)
        if ! reports -name "TEST-*.$class.xml" | grep -q . && ! grep -qE "^@Tag\(\"long-($(IFS='|' && echo "${long_left[*]-}"))\"" "$file"; then
            echo "  $class" >&2
        fi
    done < <(find "$here/lab/src/test" -name '*IT.java' | sort)
}

# Prints the CPU seconds, the budget and the elapsed time of each module and class. Fails if a module used more than twice its budget:
# machines differ, but not by that much.
tell_costs() {
    local costs=$here/target/test-costs.txt
    (cd -- "$here" && grep -s '' -- {,target/checks/}{,libs/}*/target/test-costs.txt) |
        sed -E 's,^(target/checks/)?(libs/)?([^/]*)/target/test-costs.txt:,\3 ,' |
        awk '{ processor[$1 " " $2] += $3; elapsed[$1 " " $2] += $4; processor[$1 " all"] += $3; elapsed[$1 " all"] += $4 }
            END { for (of in processor) printf "%s %.0f %.0f\n", of, processor[of], elapsed[of] }' | sort -k1,1 -k3,3rn >"$costs"
    say "CPU seconds, CPU budget and elapsed seconds (for all classes, see $costs):"
    awk '
        /^#/ { next }
        FILENAME == ARGV[1] { budget[$1 " " $2] = $3; next }
        {
            of = $1 " " $2
            beyond = $2 == "all" && of in budget && $3 > 2 * budget[of]
            if ($3 >= 5 || of in budget) printf "  %6d %6s %6d  %s%s\n", $3, of in budget ? budget[of] : "-", $4, of, beyond ? ": OVER TWICE THE BUDGET" : ""
            failed += beyond
        }
        END { exit failed > 0 }' "$here/lab/test-budgets.txt" "$costs" >&2
}
