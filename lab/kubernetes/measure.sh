# Measures the processes of pgbaton's services in the cluster's pods.
# shellcheck shell=bash

# Prints a line for each process: its ID, its service, its CPU time in clock ticks, and its resident and anonymous memory in KiB.
service_processes() {
    local pid service
    for pid in $(pgrep -f '^(java .*)?/opt/pgbaton/services/'); do
        service=$(tr '\0' '\n' <"/proc/$pid/cmdline" | sed -nE 's,^/opt/pgbaton/services/([a-z-]+)/.*,\1,p')
        echo "$pid $service $(sed 's/.*) //' "/proc/$pid/stat" | awk '{ print $12 + $13 }')" \
            "$(awk '$1 == "Rss:" || $1 == "Anonymous:" { printf "%s ", $2 }' "/proc/$pid/smaps_rollup")"
    done
}

# measure [SECONDS]: prints the averages per process. Leaves out the processes that started or ended meanwhile.
measure() {
    local seconds=${1-120} before
    [[ $seconds =~ ^[1-9][0-9]*$ ]] || die "measure $seconds: this must be a number of seconds"
    before=$(service_processes)
    [[ -n $before ]] || die "no service of pgbaton is running: install the chart first"
    sleep "$seconds"
    printf '%-22s %9s %12s %13s %14s\n' service processes 'resident MiB' 'anonymous MiB' 'CPU, % of core'
    awk -v ticks=$((seconds * $(getconf CLK_TCK))) '
        NR == FNR { earlier[$1] = $3; next }
        $1 in earlier { count[$2]++; cpu[$2] += $3 - earlier[$1]; resident[$2] += $4; anonymous[$2] += $5 }
        END {
            for (name in count) {
                n = count[name]
                printf "%-22s %9d %12.0f %13.0f %14.1f\n", name, n, resident[name] / n / 1024, anonymous[name] / n / 1024, 100 * cpu[name] / n / ticks
            }
        }' <(echo "$before") <(service_processes) | sort
}
