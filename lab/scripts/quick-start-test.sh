#!/usr/bin/env bash
# quick-start-test.sh CHECKOUT: runs the commands of docs/start/quick-start.md in order, and its SQL in one psql session. A comment after
# a query is the expected result. Needs root.
set -uo pipefail
here=$1
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
cd -- "$here" || exit
# A lab that is already running in this checkout is left alone.
export PGBATON_RUNS=$runs/quick-start
log=$here/target/quick-start.log
: >"$log"
trap './pgbaton lab down >/dev/null 2>&1' EXIT
trap 'exit 130' INT TERM

fail() {
    tail -n 40 "$log" >&2
    die "the quick start failed: $1" "The full output is in $log."
}

# Runs the psql command that "lab up" has printed.
connect() {
    local command
    command=$(grep -m 1 -o '\./pgbaton toolbox psql .*' "$log") || fail "lab up printed no psql command"
    coproc psql { eval "$command" --no-psqlrc --quiet --no-align --tuples-only 2>&1; }
    exec 5<&"${psql[0]}" 6>&"${psql[1]}"
    connected=yes
}

# query STATEMENT: sets $result to the statement's output. Fails after an error, or if the session has ended.
query() {
    local line
    [[ -n ${connected-} ]] || connect
    result=''
    (printf '%s\n\\echo failed=:ERROR\n' "$1" >&6)
    while IFS= read -r -t 180 -u 5 line; do
        echo "$line" >>"$log"
        case $line in
        failed=false) return 0 ;;
        failed=true) return 1 ;;
        *) result+=$line ;;
        esac
    done
    connected=''
    return 1
}

language='' text='' checked=0
while IFS= read -r -u 4 line; do
    case $language:$line in
    :'```'*) language=${line#'```'} ;;
    *:'```') language='' text='' ;;
    :*) text+=" $line" ;;
    sh:*)
        echo "\$ $line" >>"$log"
        timeout 600 bash -c "$line" </dev/null >>"$log" 2>&1 5<&- 6>&- || fail "$line"
        ;;
    sql:*)
        echo "=> $line" >>"$log"
        query "$line" || { [[ $text == *'run it again'* ]] && query "$line"; } || fail "$line"
        if [[ $line == *'-- '* ]]; then
            [[ $result == "${line#*-- }" ]] || fail "the result of this query is $result: $line"
            checked=$((checked + 1))
        fi
        ;;
    esac
done 4<docs/start/quick-start.md
((checked > 0)) || fail "the page has no query with a result"
