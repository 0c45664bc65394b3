#!/bin/bash
# commit-guard.sh PROGRAMS CONFIGURATION: adds the commit guard to shared_preload_libraries in the file that sets that parameter, or else in
# CONFIGURATION. Prints the file's name if it was changed.
set -euo pipefail
programs=$1 configuration=$2
sql() { "$programs/psql" --no-psqlrc --quiet --no-align --tuples-only --command="$1"; }

# pgbaton status reports a server that is skipped here, once it runs without the module.
"$programs/pg_isready" --quiet || exit 0
entry=$(sql "select sourcefile, setting from pg_file_settings where lower(name) = 'shared_preload_libraries' order by seqno desc limit 1")
IFS='|' read -r file libraries <<<"${entry:-$configuration}"
[[ $libraries != *pgbaton_commit_guard* ]] || exit 0
libraries+=${libraries:+,}pgbaton_commit_guard
if [[ $file == */postgresql.auto.conf ]]; then
    sql "alter system set shared_preload_libraries = $libraries"
else
    pg_conftool "$file" set shared_preload_libraries "$libraries"
fi
echo "$file"
