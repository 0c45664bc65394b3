# The cases of hosts-test.sh for two sites, as docs/operate/sites.md describes them. Site a has db1 to db3, and site b has db4 and db5.
# shellcheck shell=bash

site_a=(db1 db2 db3)
site_b=(db4 db5)
at_site_b=10.77.0.14,10.77.0.15
few_at_sites='{"pgbaton_backups": {}, "pgbaton_shared_address": "", "pgbaton_kafka_hosts": []}'

# All hosts share one network, so pgbaton_clients lists only the addresses of site a, as samenet would in its data center.
write_inventories() {
    local all=$hosts/inventory.ini variables
    variables="$(sed -n '/^\[pgbaton:vars]/,$p' "$all")
pgbaton_clients=['10.77.0.11/32', '10.77.0.12/32', '10.77.0.13/32']"
    printf '%s\n' '[pgbaton]' "$(grep '^db[123] ' "$all")" "$variables" >"$hosts/one-site.ini"
    printf '%s\n' '[site_a]' "$(grep '^db[123] ' "$all")" '[site_a:vars]' pgbaton_site=a \
        '[site_b]' "$(grep '^db[45] ' "$all")" '[site_b:vars]' pgbaton_site=b pgbaton_accept_fragile_etcd=true \
        '[pgbaton:children]' site_a site_b "$variables" >"$hosts/two-sites.ini"
}

both_sites() { playbook "$1" --inventory "$hosts/two-sites.ini" "${@:2}"; }

# both_sites_refuse WORDS OPTION...: runs the site playbook, which must fail with these words.
both_sites_refuse() {
    ! pgbaton hosts run ansible-playbook pgbaton.cluster.site --inventory "$hosts/two-sites.ini" --extra-vars "$few" "${@:2}" >"$log" 2>&1 </dev/null ||
        fail "the playbook did not refuse: $1"
    grep -q "$1" "$log" || fail "the playbook failed without reporting: $1"
}

# ready_to_take_over HOST: succeeds if the host's site is ready, and all four standbys replicate, including the host's.
ready_to_take_over() {
    local status
    status=$(pgbaton hosts sh "$1" pgbaton site status)
    echo "$status"
    [[ $status == *'A takeover would work'* && $(grep -E '^db[1-5] +[ab] +replicating' -c <<<"$status") == 4 ]] &&
        grep -qE "^$1 +[ab] +replicating" <<<"$status"
}

# switch_sites HOST: makes the host's site active while clients write through the pools of site a.
switch_sites() {
    await "the site of $1 is ready to take over" ready_to_take_over "$1"
    step "switching over to the site of $1 while clients write"
    begin_load 6432
    await "the dry run passes" pgbaton hosts sh "$1" pgbaton site take --dry-run
    pgbaton hosts sh "$1" pgbaton site take >"$log" 2>&1 || fail "the site switchover failed"
    sql 'insert into written default values'
    end_load
}

# blackhole add|delete: cuts or restores the link between the sites.
blackhole() {
    local name address
    for name in "${site_a[@]}"; do
        for address in ${at_site_b//,/ }; do ip -n "pgbaton-$name" route "$1" blackhole "$address"; done
    done
}

received_at_site_b() {
    [[ $(pgbaton hosts sh db4 su postgres -c "psql -XAt app -c 'select count(*) from written where id = $1'") == 1 ]]
}

# Powers off site a, which has the row -1 in common with site b, and the row -2 alone. Then forces the takeover.
lose_site_a() {
    local name addresses=$addresses
    step "losing site a, and forcing the takeover"
    sql 'insert into written (id) values (-1)'
    await "site b has the row" received_at_site_b -1
    blackhole add
    sql 'insert into written (id) values (-2)'
    for name in "${site_a[@]}"; do pgbaton hosts kill "$name"; done
    await "the forced dry run passes" pgbaton hosts sh db4 pgbaton site take --force --fenced --reason "fire at a" --dry-run
    pgbaton hosts sh db4 pgbaton site take --force --fenced --reason "fire at a" --confirm b >"$log" 2>&1 || fail "the forced takeover failed"
    # Not earlier, because the kernel still retransmits what the killed processes had sent.
    blackhole delete
    addresses=$at_site_b
    sql 'insert into written (id) values (-4)'
}

rows_after_disaster() { [[ $(sql 'select sum(id) from written where id < 0') == -5 ]] || fail "the database does not have exactly the rows of site b"; }

case_sites() {
    local few=$few_at_sites name
    write_inventories
    make_cluster --inventory "$hosts/one-site.ini"
    step "adding the second site while clients write"
    begin_load 6432
    both_sites site
    end_load
    switch_sites db4
    switch_sites db1
    await "site b is ready to take over" ready_to_take_over db4
    lose_site_a
    step "running the playbook on the surviving site, which must change nothing"
    both_sites site --limit site_b
    unchanged
    step "booting the lost site"
    for name in "${site_a[@]}"; do pgbaton hosts start "$name"; done
    await "site a is ready to take over" ready_to_take_over db1
    grep -q 'Saved data' "$log" || fail "site status does not show the lost commits"
    pgbaton hosts sh db1 pgbaton site ack >"$log" 2>&1 || fail "the lost commits could not be acknowledged"
    step "running the playbook on both sites, which must change nothing"
    both_sites site
    unchanged
    switch_sites db1
    rows_after_disaster
}

case_sites-upkeep() {
    local few=$few_at_sites name
    write_inventories
    step "checking that wrong settings are rejected"
    both_sites_refuse 'give each site its own' --extra-vars pgbaton_shared_address=10.77.0.10/24
    both_sites_refuse 'has a host of the other site' --extra-vars '{"pgbaton_etcd_hosts": ["db1", "db2", "db4"]}'
    both_sites_refuse 'must be configured together' --limit db1
    make_cluster --inventory "$hosts/two-sites.ini"
    await "site b is ready to take over" ready_to_take_over db4
    lose_site_a
    step "replacing all hosts of site a"
    pgbaton hosts renew "${site_a[@]}"
    both_sites_refuse 'No database is created' --limit site_a
    both_sites site
    switch_sites db1
    step "upgrading both sites while clients write at the active one"
    begin_load 6432
    pgbaton hosts newer
    both_sites upgrade
    end_load
    for name in "${site_a[@]}" "${site_b[@]}"; do
        [[ $(pgbaton hosts sh "$name" dpkg-query --show pgbaton postgresql-17 | grep -c '+newer$') == 2 ]] || fail "$name was not upgraded"
    done
    rows_after_disaster
}
