package dev.warren.simulation.internal;

import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.decider.Database;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.LastPublish;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outbox.Backlog;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * The database of a service, in memory, and the runtime's own tables in it. In one thread no two transactions overlap, so one is
 * a list of changes that its commit makes; that another one was faster is a fault like others.
 */
public final class MemoryDatabase {

    /** A message and since when somebody claims to relay it. */
    public record Waiting(Message message, Instant claimedAt) {}

    private final Chance chance;
    private final Connection connection = Proxies.of(Connection.class, this::call);

    /** No statement fails here without ending its transaction, so a transaction is never left aborted. */
    private final BaseConnection driver =
            Proxies.of(BaseConnection.class, (method, arguments) -> TransactionState.OPEN);

    private final List<Runnable> pending = new ArrayList<>();
    private boolean autoCommit;

    /** When something in it is given up or tried again. */
    public Supplier<Stream<Instant>> deadlines = Stream::empty;

    public final Set<UUID> inbox = new HashSet<>();
    public final Map<UUID, Waiting> outbox = new LinkedHashMap<>();

    /** Every message as it was stored first: said again it has the same id and may have another cause. */
    public final Map<UUID, Message> said = new HashMap<>();

    private final Map<UUID, Integer> suspects = new HashMap<>();
    private Instant publishedAt;

    MemoryDatabase(Chance chance, Instant now) {
        this.chance = chance;
        this.publishedAt = now;
    }

    /** As the runtime sees it. */
    public Database tables() {
        return new Database(
                Transactions.of(Proxies.of(DataSource.class, this::connect)),
                new MemoryInbox(),
                new MemoryOutbox(),
                new MemorySuspects(),
                new MemoryPublishing());
    }

    boolean hasOutbox() {
        return !outbox.isEmpty();
    }

    /** Its service can publish, and has told so. */
    void publishes(Instant now) {
        publishedAt = now;
    }

    public void change(Runnable change) {
        if (autoCommit) {
            change.run();
        } else {
            pending.add(change);
        }
    }

    private Object connect(String method, Object[] arguments) throws SQLException {
        if (!method.equals("getConnection")) {
            throw Proxies.unknown("data source", method);
        }
        failIf(Fault.DATABASE_AWAY, "the database is unavailable", "08001");
        pending.clear();
        autoCommit = true;
        return connection;
    }

    private @Nullable Object call(String method, Object[] arguments) throws SQLException {
        switch (method) {
            case "setAutoCommit" -> autoCommit = (boolean) arguments[0];
            case "getAutoCommit" -> {
                return autoCommit;
            }
            case "isClosed" -> {
                return false;
            }
            case "commit" -> commit();
            case "rollback", "close" -> pending.clear();
            case "isWrapperFor" -> {
                return true;
            }
            case "unwrap" -> {
                return driver;
            }
            default -> throw Proxies.unknown("connection", method);
        }
        return null;
    }

    private void commit() throws SQLException {
        if (pending.isEmpty()) {
            return;
        }
        chance.crashIf(Fault.CRASH_BEFORE_COMMIT);
        failIf(Fault.COMMIT_UNKNOWN_AND_UNDONE, "the connection broke during the commit", "08007");
        failIf(Fault.COLLISION, "deadlock detected", "40P01");
        failIf(Fault.ROW_TAKEN, "another instance inserted the same row first", "23505");
        pending.forEach(Runnable::run);
        pending.clear();
        chance.crashIf(Fault.CRASH_AFTER_COMMIT);
        failIf(Fault.COMMIT_UNKNOWN_BUT_DONE, "the connection broke during the commit", "08007");
    }

    private void failIf(Fault fault, String reason, String state) throws SQLException {
        if (chance.happens(fault)) {
            throw new SQLException(reason, state);
        }
    }

    private final class MemoryInbox extends Inbox {
        @Override
        public Sql.Deferred<Set<UUID>> deferInsert(Connection transaction, Collection<UUID> ids, Instant now) {
            var fresh = new LinkedHashSet<>(ids);
            fresh.removeAll(inbox);
            if (!fresh.isEmpty()) {
                change(() -> inbox.addAll(fresh));
            }
            return () -> fresh;
        }

        @Override
        public void remove(Connection transaction, Collection<UUID> ids) {
            if (!ids.isEmpty()) {
                change(() -> inbox.removeAll(ids));
            }
        }
    }

    private final class MemoryOutbox extends Outbox {
        @Override
        public void insert(Connection transaction, List<Message> messages, Instant now) {
            for (Message message : messages) {
                change(() -> {
                    outbox.putIfAbsent(message.id(), new Waiting(message, now));
                    said.putIfAbsent(message.id(), message);
                });
            }
        }

        @Override
        public void insertUntil(Connection transaction, Message message, Instant due, Duration age) {
            insert(transaction, List.of(message), due.minus(age));
        }

        @Override
        public void delete(Connection transaction, Collection<UUID> confirmed) {
            if (!confirmed.isEmpty()) {
                change(() -> outbox.keySet().removeAll(confirmed));
            }
        }

        @Override
        public List<Message> claim(Connection transaction, Instant now, Duration age, int limit, long large) {
            var before = now.minus(age);
            var claimed = outbox.values().stream()
                    .filter(waiting -> waiting.claimedAt().isBefore(before))
                    .limit(limit)
                    .map(Waiting::message)
                    .toList();
            claimed.forEach(message -> change(() -> outbox.replace(message.id(), new Waiting(message, now))));
            return claimed;
        }

        @Override
        public Backlog backlog(Connection transaction, int limit) {
            return new Backlog(Math.min(outbox.size(), limit), null);
        }
    }

    private final class MemorySuspects extends CrashCounters {
        private static final int MOST_ATTEMPTS = 3;

        @Override
        public boolean mayBeTried(Connection transaction, UUID message, Instant now) {
            return suspects.merge(message, 1, Integer::sum) <= MOST_ATTEMPTS;
        }

        @Override
        public void clear(Connection transaction, UUID message) {
            suspects.remove(message);
        }
    }

    private final class MemoryPublishing extends LastPublish {
        @Override
        public Instant lastAt(Connection transaction) {
            return publishedAt;
        }

        @Override
        public void at(Connection transaction, Instant now) {
            change(() -> publishedAt = now);
        }
    }
}
