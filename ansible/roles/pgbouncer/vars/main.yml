---
# The lines of userlist.txt for the roles in PostgreSQL, from the first host on which the query succeeded.
pgbouncer_users: >-
  {{ groups['pgbaton'] | map('extract', hostvars) | selectattr('pgbouncer_secret', 'defined') | map(attribute='pgbouncer_secret')
  | selectattr('rc', 'eq', 0) | map(attribute='stdout') | first }}
