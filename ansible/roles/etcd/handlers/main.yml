---
# A member is stopped only while the others have a quorum without it.
- name: Restart etcd
  ansible.builtin.shell: |
    set -e
    {% set others = pgbaton_etcd_hosts | reject('eq', inventory_hostname) | map('extract', hostvars, 'pgbaton_host_address') | list %}
    {% if others | length > 1 %}
    for try in $(seq 10); do
        healthy=0
        for host in {{ others | join(' ') }}; do
            if {{ etcd_client }} --endpoints={{ etcd_scheme }}://$host:2379 endpoint health; then healthy=$((healthy + 1)); fi
        done
        if [ $healthy -gt {{ pgbaton_etcd_hosts | length // 2 }} ]; then break; fi
        if [ $try = 10 ]; then
            echo 'etcd is not restarted, because it would lose its quorum; repair the other members' >&2
            exit 1
        fi
        sleep 2
    done
    {% endif %}
    systemctl daemon-reload
    systemctl restart etcd.service
  changed_when: true
  throttle: 1
