package dev.warren.local;

import dev.warren.local.errors.LocalException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Asserts that each cause in the publisher's database, such as an order, has exactly one effect in the consumer's
 * database, such as a parcel, and that no effect lacks a cause. Instances are immutable.
 *
 * {@snippet :
 * ExactlyOnce.each(shop, "select id from orders")
 *         .resultsIn(dispatch, "select order_id from parcels", Duration.ofMinutes(1));
 * }
 *
 * @since 0.1.0
 */
public final class ExactlyOnce {

    /** For duplicates that the broker has and the consumer has not got yet. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final String UNPUBLISHED = "select id || ' is not published' from %s where said_at <= now()";

    /** Without Warren's tables on the search path, they are wherever {@code messaging.schema} has put them. */
    private static final String OUTBOXES = """
            select unnest(coalesce(array_agg(relnamespace::regnamespace || '.outbox'), '{outbox}')) from pg_class
            where relname = 'messaging_schema_history' and to_regclass('messaging_schema_history') is null""";

    private static final int NAMED = 20;

    private final DataSource publisher;
    private final String causes;

    private ExactlyOnce(DataSource publisher, String causes) {
        this.publisher = publisher;
        this.causes = causes;
    }

    /**
     * Defines the causes. The query does not run until {@link #resultsIn} is called.
     *
     * @param publisher the database of the publishing service
     * @param causes a SQL query that returns one row per cause, with its key in the first column
     */
    public static ExactlyOnce each(DataSource publisher, String causes) {
        return new ExactlyOnce(publisher, causes);
    }

    /**
     * Blocks until the publisher's outbox has no due messages and every cause has exactly one effect. It then checks
     * for two more seconds that no late duplicate arrives. Both services must be running.
     *
     * @param consumer the database of the consuming service
     * @param effects a SQL query that returns one row per effect, with the key of its cause in the first column. Do not
     *     put a unique constraint on that column, because it would hide duplicates
     * @param within how long to wait for the causes and effects to match
     * @throws AssertionError if there are no causes, or with up to 20 missing, duplicate or unexpected effects
     * @throws LocalException {@code DATABASE_UNREADABLE} if a query fails
     */
    public void resultsIn(DataSource consumer, String effects, Duration within) {
        if (!Await.until(within, LOOK, () -> violations(consumer, effects).isEmpty())
                || Await.until(QUIET, LOOK, () -> !violations(consumer, effects).isEmpty())) {
            var all = violations(consumer, effects);
            throw new AssertionError("%s violations of exactly-once processing: %s"
                    .formatted(all.size(), all.stream().limit(NAMED).toList()));
        }
    }

    private List<String> violations(DataSource consumer, String effects) {
        return Stream.concat(
                        compare(column(publisher, causes), column(consumer, effects)).stream(),
                        column(publisher, OUTBOXES).stream()
                                .flatMap(outbox -> column(publisher, UNPUBLISHED.formatted(outbox)).stream()))
                .toList();
    }

    static List<String> compare(List<String> causes, List<String> effects) {
        var times = effects.stream().collect(Collectors.groupingBy(key -> key, TreeMap::new, Collectors.counting()));
        var violations =
                new ArrayList<String>(causes.isEmpty() ? List.of("the query for causes returned no rows") : List.of());
        for (String cause : causes) {
            Long found = times.remove(cause);
            if (found == null || found > 1) {
                violations.add(cause + (found == null ? " has no effect" : " has %s effects".formatted(found)));
            }
        }
        times.keySet().forEach(effect -> violations.add(effect + " is an effect without a cause"));
        return violations;
    }

    private static List<String> column(DataSource database, String query) {
        try (var connection = database.getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var values = new ArrayList<String>();
            while (rows.next()) {
                values.add(String.valueOf(rows.getString(1)));
            }
            return values;
        } catch (SQLException e) {
            throw new LocalException("DATABASE_UNREADABLE", "the query \"" + query + "\" failed: " + e.getMessage(), e);
        }
    }
}
