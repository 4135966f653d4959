package dev.warren.internal.events;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.events.Erasures.Fate;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Searches the dead letters for an erased person, a page at a time. Stateless; the caller owns the transaction. */
public record ErasedLetters(Privacy privacy) {

    /** The most that an erasure's own transaction searches. */
    private static final int FIRST_PAGE = 200;

    private static final int PAGE = 1_000;
    private static final int ROWS_AT_ONCE = 16;
    private static final UUID BELOW_ALL = new UUID(0, 0);

    private static final String NEXT_IDS = "select id from /*warren.*/dead_letters where id > ? order by id limit ?";

    /** Finds the candidates. An id that was derived from a text (UUID version 3) need not occur in its message. */
    private static final String LETTERS = """
        select id, type, handler, message_id, properties, body, status in ('PARKED', 'REDRIVEN') as is_open
        from %s
        where id between ? and ? and coalesce(type, '') <> all(?::text[])
          and (position(? in body) > 0 or position(? in body) > 0
               or position(? in properties) > 0 or position(? in properties) > 0 or type = any(?::text[]))""";

    private static final String ORIGINALS = """
        (select id, original_type as type, handler, message_id, original_properties as properties, original_body as body,
                'HANDLED' as status
         from /*warren.*/dead_letters where original_body is not null) as originals""";

    /** For a dead letter that an edit has turned into the message of another person. Its reason may quote the original. */
    private static final String FORGET_ORIGINALS = """
        update /*warren.*/dead_letters
        set original_message_id = null, original_type = null, original_properties = null, original_body = null,
            reason = 'Erased with the original message', version = version + 1
        where id = any(?)""";

    /** An operator's notes may be personal as well. Earlier releases copied a dead letter's reason to its bulk redrive. */
    private static final String FORGET = """
        with forgotten as (delete from /*warren.*/dead_letters where id = any(?) returning id, message_id),
        silenced as (
            update /*warren.*/dead_letter_audit set note = null
            where note is not null and dead_letter_id = any(array(select id from forgotten))),
        shortened as (
            update /*warren.*/redrives set outcome = substring(outcome from '^.*? failed again')
            where strpos(outcome, ' failed again: ') > 0
              and substring(outcome from 'dead letter (.{36}) failed again') in (select id::text from forgotten))
        insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
        select id, message_id, 'ERASED', ?, ? from forgotten""";

    private static final String POSTPONE =
            "insert into /*warren.*/warren_erasures (subject, erased_by, published_at, position) values (?, ?, ?, ?)";

    /** With an equality, the planner may filter the primary key instead of using the index. */
    private static final String PENDING = """
        select id, subject, published_at, position from /*warren.*/warren_erasures
        where erased_by between ? and ? order by erased_by, id""";

    private static final String EXPLAIN = """
        update /*warren.*/dead_letters set reason = reason || ?::text where id = ? and strpos(reason, ?::text) = 0""";

    private static final String OTHER_TENANT_REASON = " (A person with this id was erased in another tenant."
            + " If it is the same person, publish the erasing event again without the header tenant)";

    private static final String IS_REACHED =
            "select subject from /*warren.*/erased_subjects where subject = any(?) and erased_at >= ?";

    /** @param isNamed whether its failure names the person */
    private record Letter(
            UUID id, String handler, String messageId, String tenant, boolean isOrdered, Fate fate, boolean isNamed) {

        boolean isErased() {
            return fate == Fate.ERASED;
        }
    }

    private record Search(long id, UUID subject, Instant publishedAt, UUID position) {}

    /** Searches the first page, and leaves the others to {@link #continueSearch}. */
    void begin(Connection transaction, UUID subject, Instant publishedAt, Instant now) throws SQLException {
        UUID position = searchPage(transaction, new Search(0, subject, publishedAt, BELOW_ALL), FIRST_PAGE, now);
        if (position != null) {
            Sql.update(transaction, POSTPONE, subject, erasedBy(), publishedAt, position);
        }
    }

    /** Searches one more page for the oldest erasure that no other instance is working on. Returns false if there is none. */
    public boolean continueSearch(Connection transaction, Instant now) throws SQLException {
        Sql.update(transaction, "set transaction isolation level read committed");
        TransactionLease.begin(transaction);
        List<Search> oldest = pending(transaction, " limit 1 for update skip locked");
        for (Search search : oldest) {
            UUID position = searchPage(transaction, search, PAGE, now);
            if (position == null) {
                Sql.update(transaction, "delete from /*warren.*/warren_erasures where id = ?", search.id());
            } else {
                Sql.update(
                        transaction,
                        "update /*warren.*/warren_erasures set position = ? where id = ?",
                        position,
                        search.id());
            }
        }
        return !oldest.isEmpty();
    }

    /** Deletes a dead letter that an unfinished search would delete later, and returns whether it did. */
    public boolean eraseEarly(Connection transaction, UUID letter, Instant now) throws SQLException {
        for (Search search : pending(transaction, "")) {
            if (erase(transaction, search, letter, letter, now)) {
                return true;
            }
        }
        return false;
    }

    /** Describes the oldest unfinished erasure, also if only other instances can continue it. */
    public static Optional<String> unfinished(Connection connection) throws SQLException {
        return Sql.select(
                        connection,
                        "select erased_by, published_at from /*warren.*/warren_erasures order by id limit 1",
                        row ->
                                "the search of the dead letters is unfinished for the erasure by %s at %s, and for any later ones"
                                        .formatted(row.text("erased_by"), row.time("published_at")))
                .stream()
                .findFirst();
    }

    private List<Search> pending(Connection transaction, String clause) throws SQLException {
        return privacy.erasedBy().isEmpty()
                ? List.of()
                : Sql.select(
                        transaction,
                        PENDING + clause,
                        row -> new Search(
                                row.number("id"), row.id("subject"), row.time("published_at"), row.id("position")),
                        erasedBy(),
                        erasedBy());
    }

    private String erasedBy() {
        return Versions.unversioned(privacy.erasedBy().orElseThrow());
    }

    /** Returns the next position, or null after the last page. */
    private @Nullable UUID searchPage(Connection transaction, Search search, int size, Instant now)
            throws SQLException {
        List<UUID> ids = Sql.select(transaction, NEXT_IDS, row -> row.id("id"), search.position(), size);
        if (!ids.isEmpty()) {
            erase(transaction, search, ids.getFirst(), ids.getLast(), now);
        }
        return ids.size() < size ? null : ids.getLast();
    }

    private List<Letter> find(Connection transaction, String table, Search search, UUID first, UUID last)
            throws SQLException {
        byte[] lower = search.subject().toString().getBytes(StandardCharsets.UTF_8);
        byte[] upper = search.subject().toString().toUpperCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
        return Sql.selectBytes(
                        transaction,
                        LETTERS.formatted(table),
                        ROWS_AT_ONCE,
                        row -> letter(search, row),
                        first,
                        last,
                        new Sql.Values("text", privacy.impersonal().toArray()),
                        lower,
                        upper,
                        lower,
                        upper,
                        Erasures.typesToRead(privacy, search.subject()))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the letters that the erasure reaches. The others get a note, because tenants may share a person. */
    private static List<Letter> spareOtherTenants(Connection transaction, Search search, List<Letter> found)
            throws SQLException {
        var spared = new HashSet<String>();
        for (String tenant : found.stream().map(Letter::tenant).distinct().toList()) {
            if (!reaches(transaction, search, tenant)) {
                spared.add(tenant);
            }
        }
        for (Letter letter : found) {
            if (spared.contains(letter.tenant())) {
                Sql.update(transaction, EXPLAIN, OTHER_TENANT_REASON, letter.id(), OTHER_TENANT_REASON);
            }
        }
        return found.stream().filter(it -> !spared.contains(it.tenant())).toList();
    }

    /** A postponed search does not store its tenant, but the keys of its erasure show it. */
    private static boolean reaches(Connection transaction, Search search, String tenant) throws SQLException {
        if (!ErasedTenants.isLimited(search.subject(), tenant)) {
            return true;
        }
        Sql.Values keys = Sql.ids(ErasedTenants.keysOfMessage(search.subject(), tenant));
        return !Sql.select(transaction, IS_REACHED, row -> row.id("subject"), keys, search.publishedAt())
                .isEmpty();
    }

    private boolean erase(Connection transaction, Search search, UUID first, UUID last, Instant now)
            throws SQLException {
        List<Letter> edited = find(transaction, ORIGINALS, search, first, last);
        List<Letter> originals = spareOtherTenants(transaction, search, edited).stream()
                .filter(Letter::isErased)
                .toList();
        if (!originals.isEmpty()) {
            Sql.update(transaction, FORGET_ORIGINALS, Sql.array("uuid", originals, Letter::id));
        }
        var letters = new ArrayList<Letter>();
        List<Letter> found = find(transaction, "/*warren.*/dead_letters", search, first, last);
        for (Letter letter : spareOtherTenants(transaction, search, found)) {
            if (letter.isErased()) {
                letters.add(letter);
            } else if (letter.isNamed()) {
                ErasedFailures.clear(transaction, letter.id(), search.subject());
            }
            if (letter.fate() == Fate.SPARED) {
                Sql.update(transaction, EXPLAIN, Erasures.SPARED_REASON, letter.id(), Erasures.SPARED_REASON);
            }
        }
        if (!letters.isEmpty()) {
            Sql.update(
                    transaction,
                    FORGET,
                    Sql.array("uuid", letters, Letter::id),
                    privacy.erasedBy().orElseThrow(),
                    now);
        }
        for (Letter letter : letters) {
            if (letter.isOrdered()) {
                ErasedEvents.finish(transaction, letter.handler(), letter.messageId(), now);
            }
        }
        return !letters.isEmpty();
    }

    private Optional<Letter> letter(Search search, Row row) throws SQLException {
        byte[] properties = row.bytes("properties");
        byte[] body = row.bytes("body");
        String type = row.text("type");
        String messageId = row.text("message_id");
        var erasures = new Erasures(privacy);
        Fate fate = Fate.STORED;
        if (erasures.finds(search.subject(), search.publishedAt(), type, properties, body)) {
            boolean isSpared = row.flag("is_open") && erasures.sparesDeadLetter(messageId, type, properties, body);
            fate = isSpared ? Fate.SPARED : Fate.ERASED;
        }
        boolean isNamed = fate != Fate.ERASED
                && !ErasedFailures.naming(search.subject(), properties).isEmpty();
        if (fate == Fate.STORED && !isNamed) {
            return Optional.empty();
        }
        String tenant = ErasedTenants.of(StoredMessage.of(properties, body).properties());
        boolean isOrdered = ErasedEvents.isOrdered(properties);
        return Optional.of(new Letter(row.id("id"), row.text("handler"), messageId, tenant, isOrdered, fate, isNamed));
    }
}
