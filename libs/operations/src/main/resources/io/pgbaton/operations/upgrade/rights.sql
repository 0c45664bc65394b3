-- Only the control role may call the upgrade's functions.
revoke all on all functions in schema pgbaton_upgrade from public;
grant execute on all functions in schema pgbaton_upgrade to ${control};

-- Disable JIT and parallel workers, whose startup takes longer than these functions' queries.
do $$
declare
  function regprocedure;
begin
  for function in select oid from pg_catalog.pg_proc where pronamespace = 'pgbaton_upgrade'::regnamespace and prosecdef loop
    execute format('alter function %s set jit = off set max_parallel_workers_per_gather = 0', function);
  end loop;
end $$;
