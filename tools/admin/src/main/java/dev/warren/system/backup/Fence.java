package dev.warren.system.backup;

/**
 * Locks the services out of their databases, without which they accept no order, charge nothing and send nothing. It
 * outlasts a restart. The superuser is exempt, so the operator can still read and save the data.
 */
final class Fence {

    private static final String SET_LIMIT = """
            do $$ declare name text; begin
                for name in select datname from pg_database
                        where not datistemplate and datname <> 'postgres' and datconnlimit %s loop
                    execute format('alter database %%I connection limit %s', name);
                end loop;
            end $$""";

    private Fence() {}

    static void raise(Cluster cluster) {
        cluster.sql(
                SET_LIMIT.formatted("<> 0", "0"),
                "select pg_terminate_backend(pid) from pg_stat_activity join pg_roles on oid = usesysid"
                        + " where not rolsuper");
    }

    static void lift(Cluster cluster) {
        cluster.sql(SET_LIMIT.formatted("= 0", "-1"));
    }
}
