# Builds and installs the module for the PostgreSQL whose pg_config is given:
#
#     make clean install PG_CONFIG=/usr/lib/postgresql/17/bin/pg_config
MODULES = pgbaton_commit_guard

PG_CFLAGS = -std=gnu23 -Werror -Wno-declaration-after-statement
# No function of this module is called from SQL, so JIT compilation has no use for its bitcode.
override with_llvm = no

PG_CONFIG ?= pg_config
PGXS := $(shell $(PG_CONFIG) --pgxs)
include $(PGXS)
