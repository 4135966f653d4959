package dev.warren.simulation.generated;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Undo;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/**
 * The other side of every step. It keeps the assumptions of the manual and no more, and its handlers do nothing about
 * duplicates. The seed decides how it treats each request.
 */
record Participants(DataSource database, Map<String, Plan> plans, long seed) {

    static final String TABLES = """
            create table effects (saga text, key text, step text, times int not null default 0,
                undone boolean not null default false, primary key (saga, key, step));
            create table calls (idempotency_key text primary key);
            create table endings (saga text, key text, completed boolean, voucher text, receipts text)""";

    private enum Behaviour {
        SUCCEEDS,
        REFUSES,
        IS_LATE,
        ANSWERS_TWICE_OR_THROWS_FOR_GOOD,
        ACTS_WITHOUT_ANSWER,
        DOES_NOTHING
    }

    private Behaviour behaviour(String saga, String key, String step) {
        int roll = new SplittableRandom(seed ^ List.of(saga, key, step).hashCode()).nextInt(16);
        var behaviour = roll >= 7 ? Behaviour.SUCCEEDS : roll >= 5 ? Behaviour.IS_LATE : Behaviour.values()[roll + 1];
        // A pivot is retried until it is answered.
        boolean mustAnswer = plans.get(saga).part(step).construct() == Part.Construct.PIVOT;
        return mustAnswer && behaviour.compareTo(Behaviour.IS_LATE) > 0 ? Behaviour.IS_LATE : behaviour;
    }

    static String receipt(String saga, String step) {
        return saga + "/" + step;
    }

    WarrenBuilder service() {
        var service = Warren.service("partner")
                .database(database)
                .publishes(Messages.Arrived.class, Messages.Certain.class, Messages.Touched.class)
                .on(Perform.class, this::perform)
                .retries(Perform.class, Retries.times(5, Plan.TIMEOUT.plusMillis(500)))
                .on(Undo.class, (undo, transaction) -> {
                    undo(transaction.connection(), undo);
                    Part part = undo.step().equals(Plan.OWN)
                            ? null
                            : plans.get(undo.saga()).part(undo.step());
                    if (part != null && part.compensation() == Part.Compensation.CONFIRMED_EVENT) {
                        transaction.publish(
                                Messages.REPLIES.get(part.position()).undone().apply(undo.key()));
                    }
                })
                .on(
                        Messages.Completed.class,
                        (it, transaction) -> end(
                                transaction,
                                it.saga(),
                                it.key(),
                                true,
                                it.voucher(),
                                it.receipts().stream()
                                        .filter(receipt -> receipt.contains("/"))
                                        .sorted()
                                        .toList()
                                        .toString()))
                .on(
                        Messages.Failed.class,
                        (it, transaction) -> end(transaction, it.saga(), it.key(), false, it.voucher(), ""));
        Messages.REPLIES.forEach(it -> service.publishes(it.doneType(), it.refusedType(), it.undoneType()));
        return service;
    }

    private static void end(Warren.Transaction transaction, Object... columns) throws SQLException {
        Sql.update(transaction.connection(), "insert into endings values (?, ?, ?, ?, ?)", columns);
    }

    private void perform(Perform command, Warren.Transaction transaction) throws SQLException {
        Part part = plans.get(command.saga()).part(command.step());
        Behaviour behaviour = behaviour(command.saga(), command.key(), command.step());
        if (behaviour == Behaviour.IS_LATE && transaction.message().attempt() == 1) {
            throw new IllegalStateException("busy");
        }
        var replies = Messages.REPLIES.get(part.position());
        boolean isUndone = lock(transaction.connection(), command.saga(), command.key(), command.step());
        if (part.action() == Part.Action.NOTIFY || behaviour == Behaviour.ACTS_WITHOUT_ANSWER) {
            if (!isUndone) {
                act(transaction.connection(), command);
            }
        } else if (behaviour == Behaviour.REFUSES) {
            transaction.publish(replies.refused().apply(command.key()));
        } else if (behaviour != Behaviour.DOES_NOTHING) {
            act(transaction.connection(), command);
            for (int i = behaviour == Behaviour.ANSWERS_TWICE_OR_THROWS_FOR_GOOD ? 2 : 1; i > 0; i--) {
                transaction.publish(replies.done().apply(command.key(), receipt(command.saga(), command.step())));
            }
        }
    }

    /** Like a payment provider: it honours idempotency keys, and refuses a request that follows its compensation. */
    String call(Perform request, String idempotencyKey) throws Exception {
        Behaviour behaviour = behaviour(request.saga(), request.key(), request.step());
        if (behaviour == Behaviour.DOES_NOTHING) {
            throw new IOException("unreachable");
        }
        int inserted = Sql.transact(database, transaction -> {
            if (lock(transaction, request.saga(), request.key(), request.step()) || behaviour == Behaviour.REFUSES) {
                throw new NonRetryableException("declined");
            }
            int rows = Sql.update(transaction, "insert into calls values (?) on conflict do nothing", idempotencyKey);
            return rows == 0 ? 0 : act(transaction, request);
        });
        if (behaviour == Behaviour.ANSWERS_TWICE_OR_THROWS_FOR_GOOD) {
            throw new IllegalArgumentException("the answer cannot be parsed");
        }
        if (behaviour == Behaviour.ACTS_WITHOUT_ANSWER) {
            throw new IOException("the answer was lost");
        }
        if (behaviour == Behaviour.IS_LATE && inserted == 1) {
            new CountDownLatch(1).await();
        }
        return receipt(request.saga(), request.step());
    }

    void call(Undo request) throws SQLException {
        Sql.transact(database, transaction -> undo(transaction, request));
    }

    /** Returns whether a compensation has arrived. */
    private static boolean lock(Connection transaction, String saga, String key, String step) throws SQLException {
        String lock =
                "insert into effects values (?, ?, ?) on conflict (saga, key, step) do update set times = effects.times returning undone";
        return Sql.select(transaction, lock, row -> row.flag("undone"), saga, key, step)
                .getFirst();
    }

    private static int act(Connection transaction, Perform it) throws SQLException {
        String act = "update effects set times = times + 1 where (saga, key, step) = (?, ?, ?)";
        return Sql.update(transaction, act, it.saga(), it.key(), it.step());
    }

    private static int undo(Connection transaction, Undo it) throws SQLException {
        String undo =
                "insert into effects values (?, ?, ?, 0, true) on conflict (saga, key, step) do update set times = 0, undone = true";
        return Sql.update(transaction, undo, it.saga(), it.key(), it.step());
    }
}
