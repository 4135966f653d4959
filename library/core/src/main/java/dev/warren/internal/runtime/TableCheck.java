package dev.warren.internal.runtime;

import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.jdbc.MigrationsRefused;
import dev.warren.internal.jdbc.NameClashException;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.jdbc.SchemaCheck;
import dev.warren.internal.jdbc.TableOwner;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks the privileges on Warren's schema and tables, and that pending migrations can run. Its sequences belong to
 * identity columns, which need no privilege.
 */
final class TableCheck {
    /** The newest migration. */
    static final int VERSION = 25;

    private static final String HISTORY = "messaging_schema_history";
    private static final String PRIVILEGE = "DATABASE_PRIVILEGE";
    private static final String MIGRATIONS = "PENDING_MIGRATIONS";

    private static final String SCHEMA = """
            select current_user as role, name, oid is null or has_schema_privilege(oid, 'usage') as usable
            from (select coalesce(?::text, current_schema()) as name) as wanted
            left join pg_namespace on nspname = name""";

    private static final String EXISTING = """
            select relname, row_security_active(pg_class.oid) as filtered,
                   (select string_agg(privilege, ', ') from unnest('{SELECT,INSERT,UPDATE,DELETE}'::text[]) as privilege
                    where not has_table_privilege(pg_class.oid, privilege)) as withheld
            from pg_class join pg_namespace on pg_namespace.oid = relnamespace
            where nspname = ? and relname = any(?) order by relname""";

    /** Runs as the role of the migrations, which must own the tables that a migration changes. */
    private static final String MIGRATOR = """
            select current_user as role,
                   coalesce(has_schema_privilege(s.oid, 'create'), has_database_privilege(current_database(), 'create'))
                       and not exists (select from pg_class where relnamespace = s.oid and relname = any(?)
                                       and not pg_has_role(relowner, 'usage')) as may_migrate,
                   pg_has_role(application, current_user, 'usage') or exists (
                       select from pg_default_acl, aclexplode(defaclacl)
                       where pg_get_userbyid(defaclrole) = current_user and defaclobjtype = 'r'
                         and defaclnamespace in (0, s.oid) and privilege_type = 'INSERT'
                         and (grantee = 0 or pg_has_role(application, grantee, 'usage'))) as shares_tables
            from (select ?::name as application) as given left join pg_namespace s on nspname = ?""";

    private record Place(String role, @Nullable String schema, boolean isUsable) {}

    private record Table(String name, @Nullable String withheld, boolean isFiltered) {}

    private final Deployment deployment;
    private final Findings findings;
    private final Migrations migrations;

    TableCheck(Deployment deployment, Findings findings) {
        this.deployment = deployment;
        this.findings = findings;
        migrations =
                new Migrations(deployment.database(), deployment.configuration().migrations());
    }

    void run() throws SQLException {
        Place place = select(
                        SCHEMA, TableCheck::place, deployment.configuration().schema())
                .getFirst();
        String schema = place.schema();
        if (schema == null || !place.isUsable()) {
            findings.add(
                    PRIVILEGE,
                    "role %s may not use %s. Grant it USAGE on the schema of Warren's tables"
                            .formatted(
                                    place.role(),
                                    schema == null ? "any schema of its search path" : "the schema " + schema));
            findings.notChecked("the tables and migrations", "their schema cannot be used");
            return;
        }
        var names = new Sql.Values("text", Schema.TABLES.toArray());
        List<Table> tables = select(EXISTING, TableCheck::table, schema, names);
        boolean hasHistory = !select(
                        EXISTING, TableCheck::table, schema, new Sql.Values("text", new Object[] {HISTORY}))
                .isEmpty();
        if (!hasHistory && !tables.isEmpty()) {
            findings.add(
                    MIGRATIONS,
                    "the schema %s already has the tables %s, which Warren needs to create. Set messaging.schema"
                            .formatted(schema, tables.stream().map(Table::name).toList()));
            return;
        }
        try {
            RolledBack.run(deployment.database(), it -> {
                SchemaCheck.requireNoOtherTables(
                        it,
                        Schema.of(deployment.database()),
                        deployment.service().name());
                return true;
            });
        } catch (NameClashException e) {
            String[] parts = String.valueOf(e.getMessage()).split(": ", 2);
            findings.add(parts[0], parts[1]);
        }
        tables.forEach(it -> privileges(place, it));
        if (hasHistory && !findings.has(PRIVILEGE)) {
            try {
                migrations.checkApplicationRole();
            } catch (MigrationsRefused e) {
                findings.add(PRIVILEGE, String.valueOf(e.getMessage()));
            }
        }
        if (!findings.has(PRIVILEGE) && tables.stream().anyMatch(it -> it.name().equals("warren_services"))) {
            var owner = new TableOwner(deployment.service(), deployment.database());
            for (String problem : RolledBack.run(deployment.database(), owner::problems)) {
                String[] parts = problem.split(": ", 2);
                findings.add(parts[0], parts[1]);
            }
        }
        try {
            migrations.asMigrationRole(it -> pending(it, place, hasHistory, tables));
        } catch (SQLException | MigrationsRefused e) {
            findings.add(
                    MIGRATIONS,
                    "each start must connect for migrations and read %s, but that failed (%s). Check messaging.migrations"
                                    .formatted(HISTORY, Findings.reason(e))
                            + ".username, .password and .url, and that role's privileges and connection limit");
        }
        if (deployment.configuration().migrations().applicationScripts()) {
            findings.notChecked("the application's migrations in db/migration", "only Warren's own are known");
        }
    }

    private void privileges(Place place, Table table) {
        if (table.withheld() != null) {
            findings.add(
                    PRIVILEGE,
                    "role %1$s lacks %2$s on the table %3$s. Run: grant %2$s on \"%4$s\".%3$s to \"%1$s\""
                            .formatted(place.role(), table.withheld(), table.name(), place.schema()));
        }
        if (table.isFiltered()) {
            findings.add(
                    PRIVILEGE,
                    "row-level security can hide rows of the table %s from role %s. Disable it for Warren's tables"
                            .formatted(table.name(), place.role()));
        }
    }

    private int pending(Connection migrator, Place place, boolean hasHistory, List<Table> tables) throws SQLException {
        String schema = Objects.requireNonNull(place.schema());
        String latest = "select max(version::numeric) as version from \"%s\".%s where success"
                .formatted(schema.replace("\"", "\"\""), HISTORY);
        int version = hasHistory
                ? Sql.select(migrator, latest, row -> (int) row.number("version"))
                        .getFirst()
                : 0;
        if (version >= VERSION) {
            Schema.TABLES.stream()
                    .filter(name -> tables.stream().noneMatch(it -> it.name().equals(name)))
                    .forEach(name -> findings.add(
                            "MISSING_TABLE",
                            "the table %s.%s is missing, and no migration creates it again. Restore it"
                                    .formatted(schema, name)));
        } else {
            var names = new Sql.Values("text", Schema.TABLES.toArray());
            Sql.select(migrator, MIGRATOR, row -> migrator(row, place, version), names, place.role(), schema);
        }
        return version;
    }

    private Row migrator(Row row, Place place, int version) throws SQLException {
        if (!row.flag("may_migrate")) {
            findings.add(
                    MIGRATIONS,
                    ("the tables are at version %s of %s, and role %s may not migrate them. Have an administrator apply"
                                    + " the output of dev.warren.Tables %1$s, or set messaging.migrations.username to the owner")
                            .formatted(version, VERSION, row.text("role")));
        } else if (!row.flag("shares_tables")) {
            findings.add(
                    PRIVILEGE,
                    ("role %1$s would have no privileges on the tables that the pending migrations create. Run: alter default"
                                    + " privileges for role \"%2$s\" grant select, insert, update, delete on tables to \"%1$s\"")
                            .formatted(place.role(), row.text("role")));
        }
        return row;
    }

    private <T> List<T> select(String sql, Sql.Reader<T> reader, @Nullable Object... values) throws SQLException {
        return RolledBack.run(deployment.database(), it -> Sql.select(it, sql, reader, values));
    }

    private static Place place(Row row) throws SQLException {
        return new Place(row.text("role"), row.text("name"), row.flag("usable"));
    }

    private static Table table(Row row) throws SQLException {
        return new Table(row.text("relname"), row.text("withheld"), row.flag("filtered"));
    }
}
