---
# Replaces the etcd member of a lost host. The remaining members may still list the old member, under this host's name or address, or
# under a name that has left the inventory. It is removed first, because it would count toward the quorum.
- name: Remove the lost etcd member and add this host
  ansible.builtin.command:
    argv:
      - sh
      - -ec
      - |
        members=$({{ etcd_client }} --endpoints={{ etcd_others }} member list)
        echo "$members" | tr -d , | while read -r id state name peer client _; do
            if [ "$state" = started ] && [ "$name" != {{ inventory_hostname }} ] && [ "$peer" != {{ etcd_peer }} ]; then
                case ' {{ pgbaton_etcd_hosts | join(' ') }} ' in *" $name "*) continue ;; esac
                if {{ etcd_client }} --endpoints="$client" endpoint status >/dev/null 2>&1; then continue; fi
            fi
            {{ etcd_client }} --endpoints={{ etcd_others }} member remove "$id"
        done
        {{ etcd_client }} --endpoints={{ etcd_others }} member add {{ inventory_hostname }} --peer-urls={{ etcd_peer }}
  register: etcd_added
  # etcd accepts no new member for some seconds after another has joined.
  until: etcd_added.rc == 0
  retries: 15
  delay: 2
  changed_when: true

# The files are under /run and last until the next boot. Once a member has data, it ignores the ETCD_INITIAL_CLUSTER variables.
- name: Create the runtime drop-in directory for etcd's first start
  ansible.builtin.file:
    path: /run/systemd/system/etcd.service.d
    state: directory
    mode: "0755"

- name: Configure etcd to join the current members
  ansible.builtin.copy:
    dest: "/run/systemd/system/etcd.service.d/{{ item.file }}"
    content: "{{ item.text }}\n"
    mode: "0644"
  loop:
    - { file: join.env, text: "{{ etcd_added.stdout_lines | default([]) | select('match', 'ETCD_INITIAL_CLUSTER') | join('\n') }}" }
    - { file: join.conf, text: "[Service]\nEnvironmentFile=/run/systemd/system/etcd.service.d/join.env" }
  loop_control:
    label: "{{ item.file }}"

- name: Install and start the new etcd member
  ansible.builtin.import_tasks: start.yml

- name: Check the new etcd member
  ansible.builtin.import_tasks: healthy.yml
