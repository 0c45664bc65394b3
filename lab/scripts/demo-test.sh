#!/usr/bin/env bash
# demo-test.sh CHECKOUT: runs the default demo. Checks that it verifies the writes, and that its timeline is in order and repeats no line.
set -euo pipefail
here=$1
# shellcheck source=common.sh
. "$here/lab/scripts/common.sh"
log=$(mktemp)
trap 'rm -f -- "$log"' EXIT

# A lab that is already running in this checkout is left alone.
[[ ${PGBATON_TEST_MODE-} != toolbox ]] || export PGBATON_RUNS=$runs/demo
"$here/pgbaton" demo </dev/null | tee "$log"

grep -qE '^ +lost writes +0 of [1-9][0-9]* acknowledged$' "$log" || die "the demo did not verify the writes."
timeline=$(sed -nE 's/^ +\+([0-9]+) ms  /\1 /p' "$log")
(($(wc -l <<<"$timeline") > 3)) || die "the demo printed no timeline."
cut -d' ' -f1 <<<"$timeline" | sort --numeric-sort --check || die "the demo's timeline is out of order."
repeated=$(cut -d' ' -f2- <<<"$timeline" | sort | uniq --repeated)
[[ -z $repeated ]] || die "the demo's timeline repeats a line:" "$repeated"
