package dev.warren.internal.starter;

import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Refuses the application of a starter whose JSON would change, because its tables come from data format 8 or earlier.
 * The history of migrations cannot show that, because another process may have applied them before this start.
 */
public record Format8Check(FrameworkHooks service) {

    private static final int RANDOM_UUID = 4;

    private static final String UNCHOSEN = """
            Its tables come from data format 8 or earlier, which has other JSON for existing queues and exchanges. \
            Set warren.json=%s to keep that JSON""";

    private static final String OTHER_HEADERS = """
            Its tables come from data format 8 or earlier, so it has neither sent nor checked the headers warren-json \
            and __TypeId__ on existing queues and exchanges, and a consumer could misread its messages. Set \
            warren.json=format-8, or follow the manual's upgrade steps for "Applications from format 8 or earlier\"""";

    /**
     * Later releases have marked such a service with an instance of the service '*'. An instance whose service is not
     * registered ran before that was renamed.
     */
    private static final String INSTANCES = """
            select service = '*' as is_format_8 from /*warren.*/warren_instances
            where case when service = '*' then id in (select id from /*warren.*/warren_services where name = ?)
                       else service not in (select name from /*warren.*/warren_services where name <> ?) end""";

    /** Only tables that are older than the registrations keep the row '*' after their migrations. */
    private static final String REGISTRATIONS =
            "select name, id from /*warren.*/warren_services where name in (?, '*')";

    /** For an application without {@code warren.json}. It advises the value that keeps the JSON. */
    public void requireProperty(String value) {
        service.checkTables(it -> isFromFormat8(it) ? List.of(UNCHOSEN.formatted(value)) : List.of());
    }

    /**
     * For a value other than {@code format-8}. It selects the mapper, but the application would still get new headers.
     *
     * @param checksTypes whether the framework refuses a message that names another event class
     */
    public void requireSameHeaders(boolean checksTypes) {
        service.checkTables(it -> {
            boolean hasSources = !service.participant().routes().sources().isEmpty();
            boolean changes = service.sendsMapperHeader() || (checksTypes && hasSources);
            return changes && isFromFormat8(it) ? List.of(OTHER_HEADERS) : List.of();
        });
    }

    private String name() {
        return service.participant().name();
    }

    /** The deployment check calls this before the migrations, so it must work on the tables of any format. */
    private boolean isFromFormat8(Connection database) throws SQLException {
        if (!hasTable(database, "warren_services")) {
            return hasTable(database, "messaging_schema_history");
        }
        List<Boolean> instances = hasTable(database, "warren_instances")
                ? Sql.select(database, INSTANCES, row -> row.flag("is_format_8"), name(), name())
                : List.of();
        if (!instances.isEmpty()) {
            return instances.contains(true);
        }
        return Sql.select(
                        database,
                        REGISTRATIONS,
                        row -> row.text("name").equals("*") || row.id("id").version() == RANDOM_UUID,
                        name())
                .contains(true);
    }

    private static boolean hasTable(Connection database, String table) throws SQLException {
        String select = "select where to_regclass(/*warren.*/'%s') is not null".formatted(table);
        return !Sql.select(database, select, row -> true).isEmpty();
    }
}
