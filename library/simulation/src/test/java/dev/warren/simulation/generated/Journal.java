package dev.warren.simulation.generated;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Writes the participants' tables of messages, which {@link Evidence} reads. */
final class Journal {

    /**
     * An event leaves the outbox when the broker has confirmed it. The last such time of a transaction is therefore one
     * at which its events were in the sagas' queues.
     */
    static final String TABLES = """
            create table received (saga text, key text, kind text, step text, id text, content text, at timestamptz);
            create table endings (saga text, key text, failure text, voucher text, updates text, receipts text,
                at timestamptz);
            create table sent (key text, kind text, value text, position serial,
                transaction bigint default txid_current(), at timestamptz default clock_timestamp());
            create table confirms (id uuid primary key, transaction bigint default txid_current(), at timestamptz);
            create function track() returns trigger language plpgsql as $$ begin
                if tg_op = 'INSERT' then
                    insert into confirms (id) values (new.id);
                else
                    update confirms set at = clock_timestamp() where id = old.id;
                end if;
                return null;
            end $$;
            create trigger track after insert or delete on outbox for each row execute function track()""";

    private Journal() {}

    /** @param at when the saga has sent it, or when a call has arrived */
    static void received(Connection transaction, String saga, String key, Evidence.Received it) throws SQLException {
        Sql.update(
                transaction,
                "insert into received values (?, ?, ?, ?, ?, ?, ?)",
                saga,
                key,
                it.kind().name(),
                it.step(),
                it.id(),
                join(it.content()),
                it.at());
    }

    static void ended(Connection transaction, Messages.Ended it, Instant at) throws SQLException {
        Sql.update(
                transaction,
                "insert into endings values (?, ?, ?, ?, ?, ?, ?)",
                it.saga(),
                it.key(),
                it.failure(),
                it.voucher(),
                join(it.basket().updates()),
                join(it.basket().receipts()),
                at);
    }

    /** To be called in the transaction that publishes the note. */
    static Note sent(Connection transaction, Note note) throws SQLException {
        sent(transaction, note.key(), note.getClass().getSimpleName(), note.value());
        return note;
    }

    static void sent(Connection transaction, String key, String kind, String value) throws SQLException {
        Sql.update(transaction, "insert into sent values (?, ?, ?)", key, kind, value);
    }

    private static String join(List<String> values) {
        return String.join(",", values);
    }

    static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(","));
    }
}
