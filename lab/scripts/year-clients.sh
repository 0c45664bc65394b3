#!/usr/bin/env bash
# year-clients.sh DIRECTORY NAME=URI...: runs the clients of the case "year" until DIRECTORY/running is deleted. The client "busy" is
# pgbench, and "new" connects twice a second for one row. Each other one inserts a row every 50 ms, and reconnects after an error.
# Its log has a line for each of these events:
#   written ID TIME      a row was acknowledged
#   failed MESSAGE       a statement failed
#   refused MESSAGE      a connection attempt failed
set -u
folder=$1
shift

write() {
    local errors=$folder/$1.errors repeat='\watch 0.05'
    [[ $1 != new ]] || repeat=';'
    while :; do
        psql --no-psqlrc --quiet --tuples-only --no-align --field-separator=' ' --set=ON_ERROR_STOP=1 "$2" 2>"$errors" <<END && sleep 0.5 && continue
\warn connected
insert into written default values returning 'written', id, extract(epoch from clock_timestamp()) $repeat
END
        if grep -qx connected "$errors"; then printf 'failed'; else printf 'refused'; fi
        echo " $(date +%T.%3N) $(tr '\n' ' ' <"$errors")"
        sleep 0.1
    done
}

# pgbench does not reconnect, so it is started again regularly.
keep_busy() {
    while :; do /usr/lib/postgresql/17/bin/pgbench --no-vacuum --client=8 --time=20 "$2" 2>&1 || sleep 1; done
}

set -m
for client; do
    name=${client%%=*}
    "$([[ $name == busy ]] && echo keep_busy || echo write)" "$name" "${client#*=}" >>"$folder/$name.log" &
done
while [[ -e $folder/running ]]; do sleep 0.5; done
for job in $(jobs -p); do kill -- "-$job"; done
