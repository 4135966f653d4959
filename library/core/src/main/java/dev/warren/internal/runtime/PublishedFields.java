package dev.warren.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the fields of the types that a service publishes, and refuses a release that lacks one of them. A consumer
 * cannot do that, because a renamed field looks to it like one that it has added itself. It also records the
 * fields of each {@link ConsumedType}. Thread-safe.
 *
 * <p>A recorded set of fields is always accepted, so that an earlier release can start again. A new set is compared
 * with the newest one, which has every earlier field whose removal was not confirmed.
 */
public final class PublishedFields {
    private static final String EXISTS = "select where to_regclass(/*warren.*/'warren_published_fields') is not null";

    private static final String OF_SERVICE = "service_id in (select id from /*warren.*/warren_services where name = ?)";

    private static final String SELECT =
            "select type, fields, is_published from /*warren.*/warren_published_fields where " + OF_SERVICE
                    + " order by position, id";

    private static final String INSERT = """
            insert into /*warren.*/warren_published_fields (service_id, type, position, fields)
            select id, ?, ?, ? from /*warren.*/warren_services where name = ?""";

    private static final String MARK_PUBLISHED =
            "update /*warren.*/warren_published_fields set is_published = true where type = ? and not is_published and "
                    + OF_SERVICE;

    private record Recorded(String type, String text, boolean isPublished) {
        static Recorded of(Row row) throws SQLException {
            return new Recorded(row.text("type"), new String(row.bytes("fields"), UTF_8), row.flag("is_published"));
        }
    }

    private final String service;
    private final List<PublishedType> types;
    private final List<ConsumedType> consumed;

    /** The uncertain types that this instance has published, until the table is known to show that. */
    private final Set<String> unmarked = ConcurrentHashMap.newKeySet();

    private volatile @Nullable InstanceDeclarations heartbeats;

    public PublishedFields(String service, List<PublishedType> types, List<ConsumedType> consumed) {
        this.service = service;
        this.types = List.copyOf(types);
        this.consumed = List.copyOf(consumed);
    }

    private boolean isEmpty() {
        return types.isEmpty() && consumed.isEmpty();
    }

    /** Returns why this release must not start. It changes nothing, and also works before the migrations. */
    public List<String> problems(Connection transaction) throws SQLException {
        if (isEmpty() || Sql.select(transaction, EXISTS, row -> true).isEmpty()) {
            return List.of();
        }
        List<Recorded> all = Sql.select(transaction, SELECT, Recorded::of, service);
        var problems = new ArrayList<String>();
        for (PublishedType type : types) {
            List<Recorded> earlier = ofType(type.name(), all);
            if (isNew(type.text(), earlier) && earlier.stream().anyMatch(Recorded::isPublished)) {
                type.problem(earlier.getLast().text().lines().toList()).ifPresent(problems::add);
            }
        }
        for (ConsumedType type : consumed) {
            List<Recorded> earlier = ofType(type.recordedName(), all);
            if (isNew(type.text(), earlier) && !earlier.isEmpty()) {
                type.problem(earlier.getLast().text()).ifPresent(problems::add);
            }
        }
        return problems;
    }

    /** Makes the start look for {@link #problems} before the service consumes anything. */
    public void checkAtStart(Consumers consumers) {
        if (!isEmpty()) {
            consumers.checkFirst(this::problems);
        }
    }

    /** Call it last in a start, so that a release that is refused for any reason records nothing. */
    public void recordStart(MessagePath path, InstanceDeclarations instances, Duration timeout)
            throws SQLException, InterruptedException {
        if (isEmpty()) {
            return;
        }
        new StartupRetry(timeout, path.stopping).run(() -> Sql.transact(path.resources.database(), this::insertNew));
        instances.observe((transaction, peers) -> markWritten(transaction));
        heartbeats = instances;
        refreshIfUnmarked();
    }

    /** Two instances can insert the same set at once, which does no harm. */
    private boolean insertNew(Connection transaction) throws SQLException {
        Sql.update(transaction, "set transaction isolation level read committed");
        List<Recorded> all = Sql.select(transaction, SELECT, Recorded::of, service);
        for (PublishedType type : types) {
            List<Recorded> earlier = ofType(type.name(), all);
            insertIfNew(transaction, type.name(), type.text(), earlier);
            if (type.isCertain() && earlier.stream().noneMatch(Recorded::isPublished)) {
                Sql.update(transaction, MARK_PUBLISHED, type.name(), service);
            }
        }
        for (ConsumedType type : consumed) {
            insertIfNew(transaction, type.recordedName(), type.text(), ofType(type.recordedName(), all));
        }
        return true;
    }

    private void insertIfNew(Connection transaction, String type, String text, List<Recorded> earlier)
            throws SQLException {
        if (isNew(text, earlier)) {
            Sql.update(transaction, INSERT, type, earlier.size(), text.getBytes(UTF_8), service);
        }
    }

    /** Notes the first event of a class, which proves that the service publishes it. Never blocks. */
    public void noteWritten(Class<?> event) {
        for (PublishedType type : types) {
            if (type.event().equals(event) && !type.isCertain()) {
                unmarked.add(type.name());
                refreshIfUnmarked();
            }
        }
    }

    /** The heartbeat writes the mark, because the publisher's transaction would hold a lock on the shared row. */
    private void refreshIfUnmarked() {
        InstanceDeclarations instances = heartbeats;
        if (instances != null && !unmarked.isEmpty()) {
            instances.refreshSoon();
        }
    }

    /** This transaction may yet fail, so a type is done only when a later one finds nothing to update. */
    private void markWritten(Connection transaction) throws SQLException {
        for (String type : unmarked) {
            if (Sql.update(transaction, MARK_PUBLISHED, type, service) == 0) {
                unmarked.remove(type);
            }
        }
    }

    private static List<Recorded> ofType(String type, List<Recorded> all) {
        return all.stream().filter(it -> it.type().equals(type)).toList();
    }

    private static boolean isNew(String text, List<Recorded> earlier) {
        return earlier.stream().map(Recorded::text).noneMatch(text::equals);
    }
}
