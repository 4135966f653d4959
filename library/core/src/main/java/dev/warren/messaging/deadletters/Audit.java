package dev.warren.messaging.deadletters;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The types of the dead-letter audit log; see {@link DeadLetters#auditLog}. Each entry is written in the same
 * transaction as its action.
 *
 * @since 0.1.0
 */
public final class Audit {

    private Audit() {}

    /** An action on a dead letter. */
    public enum Action {
        REDRIVEN,
        EDITED,
        DISCARDED,
        /** The dead letter was deleted because the personal data of its subject was erased. */
        ERASED,
        RESTORED
    }

    /** A restore is stored as an edit with this note, because an earlier release cannot read a new action. */
    public static final String RESTORE_NOTE = "Restored after it was discarded";

    /**
     * The SQL expression for the {@link Action} of a row.
     *
     * @hidden
     */
    public static final String ACTION_SQL =
            "case when action = 'EDITED' and note = '" + RESTORE_NOTE + "' then 'RESTORED' else action end";

    /**
     * One action in the audit log.
     *
     * @param byWhom who performed the action; read it with {@link #actor()}
     * @param note the reason that was given, or null
     */
    public record Entry(
            Action action, String byWhom, @Nullable String note, Instant at) {

        /** Returns who performed the action. */
        public String actor() {
            return byWhom;
        }
    }

    public static void write(Connection transaction, DeadLetter letter, Entry entry) throws SQLException {
        Sql.update(
                transaction,
                """
                insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, note, at)
                values (?, ?, ?, ?, ?, ?)""",
                letter.id(),
                letter.messageId(),
                entry.action(),
                entry.byWhom(),
                entry.note(),
                entry.at());
    }

    /** What was done about a dead letter, oldest first. */
    static List<Entry> of(DataSource database, UUID letter) throws SQLException {
        return Sql.select(
                database,
                "select %s as action, by_whom, note, at from /*warren.*/dead_letter_audit where dead_letter_id = ? order by id"
                        .formatted(ACTION_SQL),
                row -> new Entry(
                        row.constant(Action.class, "action"), row.text("by_whom"), row.text("note"), row.time("at")),
                letter);
    }
}
