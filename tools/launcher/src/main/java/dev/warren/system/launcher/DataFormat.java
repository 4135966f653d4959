package dev.warren.system.launcher;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import dev.warren.local.internal.system.Certificates;
import dev.warren.messaging.database.Sql;
import dev.warren.system.shop.Service;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The data format of this code and of the local shop's databases, by which an owner finds their upgrade steps. */
public final class DataFormat {

    public static final int CURRENT = 18;

    /** The script {@code shop} runs the same query on a server. */
    private static final String QUERY = "deploy/postgres/data-format.sql";

    /** The SQL states of a missing database and a missing table, which a first start that failed can leave. */
    private static final Set<String> NOT_CREATED = Set.of("3D000", "42P01");

    private DataFormat() {}

    /**
     * Returns the format of the stored data, such as {@code 16} or {@code 12 or 13}, or empty if there is none. It
     * migrates nothing. A local PostgreSQL that is stopped runs only for this call.
     *
     * @param given the environment of this command
     * @throws LocalException {@code NOT_REACHED} or {@code BUSY}
     */
    public static Optional<String> stored(Home home, Map<String, String> given) {
        State state = StateFile.of(home).read();
        Map<String, String> environment = Parts.of(home, given).anythingRuns(state)
                ? LaunchSettings.read(home).orElse(LaunchSettings.NONE).overriddenBy(given)
                : given;
        var database = new DatabasePart(home, environment);
        if (!environment.containsKey(Service.ORDER.databaseVariable()) && database.isNew()) {
            return Optional.empty();
        }
        if (Certificates.of(home.postgres()).isPresent()) {
            home.certificates().useHere();
        }
        String query = new TextFile(home.project().resolve(QUERY)).read();
        boolean servicesRun = state.instances().stream().anyMatch(state::runs);
        // Otherwise this could stop the server under an "up" that has found it running.
        try (var _ = CommandLock.in(home)) {
            List<String> formats = database.read(
                    Service.ORDER,
                    servicesRun ? state.startedDatabase() : null,
                    orders -> Sql.select(orders, query, row -> row.text("format")));
            return formats.stream().findFirst();
        } catch (SQLException e) {
            if (e.getSQLState() != null && NOT_CREATED.contains(e.getSQLState())) {
                return Optional.empty();
            }
            throw new LocalException(
                    "NOT_REACHED", "cannot read the database of order-service: " + Failures.reason(e), e);
        }
    }
}
