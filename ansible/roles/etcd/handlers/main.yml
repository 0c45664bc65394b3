---
# A member is stopped only while the others have a quorum without it.
- name: Restart etcd
  ansible.builtin.shell: |
    set -e
    {% set others = pgbaton_etcd_hosts | reject('eq', inventory_hostname) | map('extract', hostvars, 'pgbaton_host_address') | list %}
    {% if others | length > 1 %}
    until [ "$(for host in {{ others | join(' ') }}; do
        {{ etcd_client }} --endpoints={{ etcd_scheme }}://$host:2379 endpoint health >&2 && echo
    done | wc -l)" -gt {{ pgbaton_etcd_hosts | length // 2 }} ]; do
        [ $((tries += 1)) -lt 10 ] || { echo 'etcd is not restarted, because it would lose its quorum; repair the other members' >&2 && exit 1; }
        sleep 2
    done
    {% endif %}
    systemctl daemon-reload
    systemctl restart etcd.service
  changed_when: true
  throttle: 1
