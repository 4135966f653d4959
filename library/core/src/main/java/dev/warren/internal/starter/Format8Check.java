package dev.warren.internal.starter;

import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Routes;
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

    private static final String MARKED = """
            Its tables come from data format 8 or earlier, so it has neither sent nor checked headers such as \
            __TypeId__ on existing queues and exchanges. To accept them, stop all instances and run: delete from \
            warren_instances where service = '*' and id = (select id from warren_services where name = '%s')""";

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

    /** For a value of {@code warren.json} with which the mark used to select other headers and another reader. */
    public void requireNoMark() {
        service.checkTables(it -> {
            Routes routes = service.participant().routes();
            boolean usesExisting =
                    !routes.sources().isEmpty() || !routes.destinations().isEmpty();
            return usesExisting && instances(it).contains(true) ? List.of(MARKED.formatted(name())) : List.of();
        });
    }

    private String name() {
        return service.participant().name();
    }

    /** Returns for each of the service's instances whether it is the mark. */
    private List<Boolean> instances(Connection database) throws SQLException {
        return Sql.select(database, INSTANCES, row -> row.flag("is_format_8"), name(), name());
    }

    private boolean isFromFormat8(Connection database) throws SQLException {
        List<Boolean> instances = instances(database);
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
}
