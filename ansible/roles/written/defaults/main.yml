---
# Each caller must also set written_path and written_text. This role has no argument spec, because --verbose would then print the text,
# which may be a secret.
written_owner: root
written_group: root
written_mode: "0644"
# An optional command that validates the new content. It receives the path of a temporary file as its last argument.
written_check: ""
# The directory that holds a copy of what the playbook last wrote, as the base for merging local changes.
written_kept: /var/lib/pgbaton-written
written_notify: []
