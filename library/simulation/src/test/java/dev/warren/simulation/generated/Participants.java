package dev.warren.simulation.generated;

import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import dev.warren.simulation.generated.Evidence.Kind;
import dev.warren.simulation.generated.Evidence.Received;
import dev.warren.simulation.generated.Messages.Perform;
import dev.warren.simulation.generated.Messages.Undo;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/**
 * The other side of every step. It keeps the assumptions of the manual and no more, and its handlers do nothing about
 * duplicates. The seed decides how it treats each request.
 */
final class Participants {

    static final String TABLES = """
            create table effects (saga text, key text, step text, times int not null default 0,
                undone boolean not null default false, primary key (saga, key, step));
            create table calls (idempotency_key text primary key)""";

    private enum Behaviour {
        SUCCEEDS,
        REFUSES,
        IS_LATE,
        ANSWERS_TWICE_OR_THROWS_FOR_GOOD,
        ACTS_WITHOUT_ANSWER,
        DOES_NOTHING
    }

    record Answer(String command, String key, String receipt) {}

    private final Map<String, Plan> plans = new HashMap<>();
    private final Map<String, Family> families = new HashMap<>();
    private final Map<Class<?>, SagaDefinition<Answer>> answering = new HashMap<>();
    private final DataSource database;
    private final long seed;

    Participants(DataSource database, List<Family> all, long seed) {
        this.database = database;
        this.seed = seed;
        for (Family family : all) {
            for (Plan plan : family.plans) {
                plans.put(plan.name(), plan);
                families.put(plan.name(), family);
            }
        }
    }

    private Behaviour behaviour(Perform it) {
        int request = List.of(it.saga(), Terms.of(it.key()).number(), it.step()).hashCode();
        int roll = new SplittableRandom(seed ^ request).nextInt(20);
        var behaviour = roll >= 7 ? Behaviour.SUCCEEDS : roll >= 5 ? Behaviour.IS_LATE : Behaviour.values()[roll + 1];
        Plan plan = plans.get(it.saga());
        Part part = plan.part(it.step()).orElseThrow();
        int afterPivot = plan.stage(part) - plan.pivotStage();
        if (afterPivot < 0
                || (part.shape() == Part.Shape.ALTERNATIVE && it.step().equals(part.name()))) {
            return behaviour;
        }
        // From the pivot on, a step is retried until it is answered, and a later refusal needs an operator.
        boolean isAllowed = behaviour == Behaviour.SUCCEEDS || (behaviour == Behaviour.REFUSES && afterPivot == 0);
        return isAllowed ? behaviour : Behaviour.IS_LATE;
    }

    WarrenBuilder service() {
        return Warren.service("partner")
                .database(database)
                .on(Perform.class, this::perform)
                .retries(Perform.class, Retries.times(5, Steps.TIMEOUT.plusMillis(500)))
                .on(Undo.class, this::undo)
                .on(
                        Messages.Reminder.class,
                        (it, transaction) -> record(
                                transaction,
                                it.saga(),
                                it.key(),
                                Kind.REMINDER,
                                it.step(),
                                List.of(Long.toString(it.afterMillis()))))
                .on(
                        Messages.Ended.class,
                        (it, transaction) -> Journal.ended(
                                transaction.connection(),
                                it,
                                transaction.message().time()));
    }

    /** Adds a saga for each kind of success, so that the sagas of a family also share a participant that is a saga. */
    void addSagas(WarrenBuilder service, Family family) {
        for (Class<?> type : family.declare(service, Release.FIRST)) {
            service.publishes(type);
            if (type.getSimpleName().startsWith("Done")) {
                answering.put(type, answering(type, family));
                service.saga(answering.get(type));
            }
        }
    }

    private <E> SagaDefinition<Answer> answering(Class<E> type, Family family) {
        return SagaDefinition.of("answer" + answering.size(), Answer.class, Answer::command)
                .sleep("work", Duration.ofMillis(1))
                .onSuccess(type, it -> type.cast(family.note(type.getSimpleName(), it.key(), it.receipt())));
    }

    private static void record(
            Warren.Transaction transaction, String saga, String key, Kind kind, String step, List<String> content)
            throws SQLException {
        var message = transaction.message();
        var received = new Received(kind, step, message.id().toString(), content, message.time());
        Journal.received(transaction.connection(), saga, key, received);
    }

    private void perform(Perform command, Warren.Transaction transaction) throws SQLException {
        Part part = plans.get(command.saga()).part(command.step()).orElseThrow();
        Behaviour behaviour = behaviour(command);
        if (behaviour == Behaviour.IS_LATE && transaction.message().attempt() == 1) {
            throw new IllegalStateException("busy");
        }
        record(transaction, command.saga(), command.key(), Kind.REQUEST, command.step(), command.content());
        boolean isUndone = lock(transaction.connection(), command);
        if (part.action() == Part.Action.NOTIFICATION || behaviour == Behaviour.ACTS_WITHOUT_ANSWER) {
            if (!isUndone) {
                act(transaction.connection(), command);
            }
        } else if (behaviour == Behaviour.REFUSES) {
            reply(transaction, "Refused" + part.replies(), command);
        } else if (behaviour == Behaviour.SUCCEEDS && Terms.of(command.key()).number() % 3 == 0) {
            act(transaction.connection(), command);
            transaction.startSaga(
                    answering.get(families.get(command.saga()).type("Done" + part.replies())),
                    new Answer(
                            transaction.message().id().toString(),
                            command.key(),
                            Basket.receipt(command.saga(), command.step())));
        } else if (behaviour != Behaviour.DOES_NOTHING) {
            act(transaction.connection(), command);
            for (int i = behaviour == Behaviour.ANSWERS_TWICE_OR_THROWS_FOR_GOOD ? 2 : 1; i > 0; i--) {
                reply(transaction, "Done" + part.replies(), command);
            }
        }
    }

    private void reply(Warren.Transaction transaction, String type, Perform to) throws SQLException {
        Note reply = families.get(to.saga()).note(type, to.key(), Basket.receipt(to.saga(), to.step()));
        transaction.publish(Journal.sent(transaction.connection(), reply));
    }

    private void undo(Undo undo, Warren.Transaction transaction) throws SQLException {
        record(transaction, undo.saga(), undo.key(), Kind.COMPENSATION, undo.step(), undo.content());
        undo(transaction.connection(), undo);
        var confirmed = plans.get(undo.saga())
                .part(undo.step())
                .filter(it -> it.compensation() == Part.Compensation.CONFIRMED_EVENT);
        if (confirmed.isPresent()) {
            transaction.publish(
                    families.get(undo.saga()).note("Undone" + confirmed.get().replies(), undo.key(), ""));
        }
    }

    /** Like a payment provider: it honours idempotency keys, and refuses a request that follows its compensation. */
    String call(Perform request, String idempotencyKey) throws Exception {
        Behaviour behaviour = behaviour(request);
        var received = new Received(Kind.REQUEST, request.step(), idempotencyKey, request.content(), Instant.now());
        int acted = Sql.transact(database, transaction -> {
            Journal.received(transaction, request.saga(), request.key(), received);
            if (behaviour == Behaviour.DOES_NOTHING || lock(transaction, request) || behaviour == Behaviour.REFUSES) {
                return -1;
            }
            int rows = Sql.update(transaction, "insert into calls values (?) on conflict do nothing", idempotencyKey);
            return rows == 0 ? 0 : act(transaction, request);
        });
        if (behaviour == Behaviour.DOES_NOTHING) {
            throw new IOException("unreachable");
        }
        if (acted < 0) {
            throw new NonRetryableException("declined");
        }
        if (behaviour == Behaviour.ANSWERS_TWICE_OR_THROWS_FOR_GOOD) {
            throw new IllegalArgumentException("the answer cannot be parsed");
        }
        if (behaviour == Behaviour.ACTS_WITHOUT_ANSWER) {
            throw new IOException("the answer was lost");
        }
        if (behaviour == Behaviour.IS_LATE && acted == 1) {
            new CountDownLatch(1).await();
        }
        return Basket.receipt(request.saga(), request.step());
    }

    void call(Undo request, String idempotencyKey) throws SQLException {
        var received =
                new Received(Kind.COMPENSATION, request.step(), idempotencyKey, request.content(), Instant.now());
        Sql.transact(database, transaction -> {
            Journal.received(transaction, request.saga(), request.key(), received);
            return undo(transaction, request);
        });
    }

    /** Returns whether a compensation has arrived. */
    private static boolean lock(Connection transaction, Perform it) throws SQLException {
        String lock =
                "insert into effects values (?, ?, ?) on conflict (saga, key, step) do update set times = effects.times returning undone";
        return Sql.select(transaction, lock, row -> row.flag("undone"), it.saga(), it.key(), it.step())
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
