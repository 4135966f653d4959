package dev.warren.internal.spi;

import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.internal.runtime.StoredMessages;
import dev.warren.internal.runtime.WaitingMessage;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Audits the actions that have no audit table of their own, and reads all audit tables. Blocks. Thread-safe. */
public final class OperatorLog {

    private static final String INSERT =
            "insert into /*warren.*/warren_console_audit (at, id, action, target, actor) values (?, ?, ?, ?, ?)";

    private static final String LATEST = """
            (select at, action, target, actor, null::uuid as letter from /*warren.*/warren_console_audit order by at desc limit ?)
            union all
            (select at, %s, 'dead letter ' || dead_letter_id, by_whom, dead_letter_id
             from /*warren.*/dead_letter_audit order by at desc limit ?)
            union all
            (select at, action, 'saga ' || saga || ' ' || key, actor, null from /*warren.*/warren_saga_audit order by at desc limit ?)
            order by at desc limit ?""".formatted(DeadLetterRows.ACTION_SQL);

    public record Entry(Instant at, String action, String target, String actor) {}

    private record Stored(Entry entry, @Nullable UUID letter) {}

    private final StoredMessages messages;
    private final Privacy privacy;
    private final DataSource database;
    private final Clock clock;

    OperatorLog(StoredMessages messages, Privacy privacy) {
        this.messages = messages;
        this.privacy = privacy;
        this.database = messages.database();
        this.clock = messages.clock();
    }

    /** Describes a message as a target. An erasure does not search this log, so it gets no text that may name a person. */
    public String target(WaitingMessage message) {
        String subject = message.subject();
        String type = String.valueOf(message.type());
        boolean isShown = subject != null
                && (privacy.erasedBy().isEmpty() || privacy.isImpersonal(type) || Predecessors.isId(subject));
        return "%s%s, message %s".formatted(type, isShown ? " about " + subject : "", message.messageId());
    }

    /** Records an action that is not a database transaction. Call it first, so that no action lacks its entry. */
    public void record(String action, String target, String actor) throws SQLException {
        record(action, target, actor, transaction -> true);
    }

    /** Commits a change together with its entry. If the change returns false, nothing is recorded. */
    public boolean record(String action, String target, String actor, Sql.Work<Boolean> change) throws SQLException {
        Instant now = clock.instant();
        return Sql.transact(database, transaction -> {
            if (!change.in(transaction)) {
                return false;
            }
            Sql.update(transaction, INSERT, now, UUID.randomUUID(), action, target, actor);
            return true;
        });
    }

    /** Returns the latest actions on handlers, events, dead letters and sagas, newest first. */
    public List<Entry> latest(int limit) throws SQLException {
        List<Stored> rows = Sql.select(
                database,
                LATEST,
                row -> new Stored(
                        new Entry(row.time("at"), row.text("action"), row.text("target"), row.text("actor")),
                        row.columns().getObject("letter", UUID.class)),
                limit,
                limit,
                limit,
                limit);
        Map<UUID, String> subjects = messages.subjectsOfDeadLetters(
                rows.stream().flatMap(it -> Stream.ofNullable(it.letter())).toList());
        return rows.stream()
                .map(it -> about(it.entry(), it.letter() == null ? null : subjects.get(it.letter())))
                .toList();
    }

    private static Entry about(Entry it, @Nullable String subject) {
        return subject == null ? it : new Entry(it.at(), it.action(), it.target() + " about " + subject, it.actor());
    }
}
