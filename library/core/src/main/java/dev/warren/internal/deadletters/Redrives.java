package dev.warren.internal.deadletters;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.RateLimit;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Redrives of many: canaries first. One at a time for a service, whatever the number of its instances. */
final class Redrives {

    private static final Logger log = LoggerFactory.getLogger(Redrives.class);
    private static final Duration LOOK = Duration.ofMillis(100);

    /** Enough for a redrive to record its end before the application closes its pool. */
    private static final Duration STOP = Duration.ofMillis(1500);

    /** A redrive stops if none of its messages is handled or parked again for this long. */
    private static final Duration ANSWER = Duration.ofSeconds(60);

    /** Failures that no forecast predicted, such as those of a non-transactional handler, after which a redrive stops. */
    private static final int MAX_UNPREDICTED_FAILURES = 10;

    /** A redrive that has reported no progress for this long has ended with its process. */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private static final String GIVE_UP = """
            update /*warren.*/redrives set status = 'STOPPED', outcome = 'its process ended' where status = 'RUNNING' and updated_at < ?""";

    /** Unless another is running. */
    private static final String INSERT = """
            insert into /*warren.*/redrives (id, by_whom, matching, sent, handled, status, started_at, updated_at)
            values (?, ?, ?, 0, 0, 'RUNNING', ?, ?) on conflict do nothing""";

    private static final String COUNT =
            "update /*warren.*/redrives set sent = ?, handled = ?, updated_at = ? where id = ?";

    /** The first end counts, so an operator in any instance can stop a redrive. */
    private static final String SET_STATUS =
            "update /*warren.*/redrives set status = ?, outcome = ? where id = ? and status = 'RUNNING'";

    /** The reason of a failure may be personal, so it is not copied from its dead letter. */
    private static final String SELECT = """
        select id, by_whom, matching, sent, handled, status, started_at, updated_at, outcome || coalesce((
            select ': ' || reason from /*warren.*/dead_letters
            where id = substring(outcome from 'dead letter ([0-9a-f-]{36}) failed again$')::uuid), '') as outcome
        from /*warren.*/redrives\s""";

    private final DeadLetterStore store;
    private final JdbcDeadLetters letters;
    private final DataSource database;
    private final int rate;
    private final Clock clock;
    private final CompletableFuture<String> stopping = new CompletableFuture<>();
    private volatile @Nullable Thread latest;

    /** Returns the names of the paused handlers, or of the service if its decider is paused. */
    volatile Supplier<Set<String>> paused = Set::of;

    Redrives(JdbcDeadLetters letters, int rate, Clock clock) {
        this.letters = letters;
        this.store = letters.store;
        this.database = store.database;
        this.rate = rate;
        this.clock = clock;
    }

    Redrive start(List<UUID> ids, boolean force, String byWhom) throws SQLException {
        Instant now = clock.instant();
        UUID id = Generators.timeBasedEpochGenerator().generate();
        while (Sql.transact(database, it -> Sql.update(it, INSERT, id, byWhom, ids.size(), now, now)) == 0) {
            requireNoneRunning();
        }
        // A restart would send the dead letters again that have failed meanwhile.
        latest = Thread.ofVirtual()
                .name("redrive-" + id)
                .start(Supervisor.PROCESS.once("redrive-" + id, new Run(id, ids, byWhom, force)));
        return new Redrive(id, byWhom, ids.size(), 0, 0, Redrive.Status.RUNNING, null, now, now);
    }

    void requireNoneRunning() throws SQLException {
        for (Redrive it : select("where status = 'RUNNING'")) {
            throw new RefusedException(
                    Reason.REDRIVE_RUNNING,
                    "Redrive %s, which %s started, is still running and has handled %s of %s. Wait until it ends, or stop it"
                            .formatted(it.id(), it.actor(), it.handled(), it.matching()));
        }
    }

    Redrive find(UUID id) throws SQLException {
        return select("where id = ?", id).stream()
                .findFirst()
                .orElseThrow(() -> new RefusedException(Reason.NO_SUCH_REDRIVE, "There is no redrive " + id));
    }

    List<Redrive> latest(int limit) throws SQLException {
        return select("order by id desc limit ?", limit);
    }

    Redrive stop(UUID id, String actor) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, SET_STATUS, Redrive.Status.STOPPED, "stopped by " + actor, id));
        return find(id);
    }

    private List<Redrive> select(String clause, Object... values) throws SQLException {
        return Sql.transact(database, transaction -> {
            Sql.update(transaction, GIVE_UP, clock.instant().minus(SILENCE));
            return Sql.select(transaction, SELECT + clause, Redrives::redrive, values);
        });
    }

    private static Redrive redrive(Row row) throws SQLException {
        return new Redrive(
                row.id("id"),
                row.text("by_whom"),
                row.number("matching"),
                row.number("sent"),
                row.number("handled"),
                row.constant(Redrive.Status.class, "status"),
                row.text("outcome"),
                row.time("started_at"),
                row.time("updated_at"));
    }

    private static final class StoppedException extends Exception {
        StoppedException(@Nullable String outcome) {
            super(outcome);
        }
    }

    /** One redrive on its way. Only on its own thread. */
    private final class Run implements Runnable {

        private final UUID id;
        private final List<UUID> ids;
        private final String byWhom;
        private final boolean force;
        private final RateLimit limit = new RateLimit(rate, Duration.ofSeconds(1));
        private long sent;
        private long handled;
        private long stillParked;
        private int unpredictedFailures;
        private @Nullable String firstProblem;

        /** Whether a message has failed again. A forecast calls the handlers, so none is made without that reason. */
        private boolean isForecasting;

        /** Whether a forecast of several has timed out, so that the rest are tried one at a time. */
        private boolean isSlow;

        /** Whether an operator has stopped it. It still counts the results of the messages that it has sent. */
        private boolean isStopped;

        Run(UUID id, List<UUID> ids, String byWhom, boolean force) {
            this.id = id;
            this.ids = ids;
            this.byWhom = byWhom;
            this.force = force;
        }

        /** A canary, ten more, then as many at a time as may be sent in a second. */
        @Override
        public void run() {
            try {
                int from = 0;
                while (from < ids.size() && !isStopped) {
                    int size = from == 0 || isSlow ? 1 : from == 1 ? 10 : rate;
                    int to = Math.min(ids.size(), from + size);
                    redrive(ids.subList(from, to));
                    from = to;
                }
                if (firstProblem == null) {
                    end(Redrive.Status.DONE, "all messages that could be redriven were handled");
                } else {
                    end(Redrive.Status.STOPPED, "%s still parked; %s".formatted(stillParked, firstProblem));
                }
            } catch (StoppedException e) {
                end(Redrive.Status.STOPPED, e.getMessage());
            } catch (SQLException | RuntimeException e) {
                log.error(
                        "Redrive {} failed and was stopped; the unsent dead letters stay parked. Fix the cause, then"
                                + " start another redrive",
                        id,
                        e);
                end(Redrive.Status.STOPPED, "the redrive failed: " + Failures.reason(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void redrive(List<UUID> stage) throws SQLException, InterruptedException, StoppedException {
            requireRunning();
            keep(Redrive.Status.RUNNING, null);
            if (isStopped) {
                return;
            }
            long wouldFail;
            try {
                wouldFail = isForecasting ? predictedFailures(stage) : 0;
            } catch (SQLTimeoutException e) {
                if (stage.size() == 1) {
                    throw e;
                }
                isSlow = true;
                redriveEach(stage);
                return;
            }
            if (wouldFail == stage.size()) {
                stillParked += wouldFail;
            } else if (wouldFail > 0) {
                // A forecast does not name the dead letters that fail, and each may depend on those before it.
                redriveEach(stage);
            } else {
                int failures = awaitAnswers(send(stage));
                unpredictedFailures += isForecasting ? failures : 0;
                isForecasting |= failures > 0;
                if (unpredictedFailures >= MAX_UNPREDICTED_FAILURES) {
                    throw new StoppedException("too many messages failed; " + firstProblem);
                }
            }
        }

        private void redriveEach(List<UUID> stage) throws SQLException, InterruptedException, StoppedException {
            for (UUID letter : stage) {
                redrive(List.of(letter));
            }
        }

        private long predictedFailures(List<UUID> stage) throws SQLException, InterruptedException {
            Forecast forecast = letters.forecast(stage, force);
            return forecast.matching() - forecast.handled() - forecast.skipped();
        }

        private void requireRunning() throws StoppedException {
            if (stopping.isDone()) {
                throw new StoppedException("the service stopped");
            }
        }

        private void staysParked(@Nullable String problem) {
            stillParked++;
            if (firstProblem == null) {
                firstProblem = problem;
            }
        }

        /** Returns those that may be on their way, whichever instance or operator sent them. */
        private List<UUID> send(List<UUID> stage) throws SQLException, InterruptedException, StoppedException {
            var underWay = new ArrayList<UUID>();
            for (int i = 0; i < stage.size() && !isStopped; i++) {
                requireRunning();
                limit.acquire();
                try {
                    letters.redrive(stage.get(i), force, byWhom);
                    underWay.add(stage.get(i));
                    sent++;
                } catch (RefusedException e) {
                    if (e.reason() == Reason.NOT_PARKED) {
                        underWay.add(stage.get(i));
                    } else if (e.reason() != Reason.NO_SUCH_DEAD_LETTER) {
                        staysParked(e.getMessage());
                    }
                    log.info("Redrive {} skipped a dead letter: {}", id, e.getMessage());
                }
                keep(Redrive.Status.RUNNING, null);
            }
            return underWay;
        }

        /** Returns the number of messages that failed again. */
        private int awaitAnswers(List<UUID> open) throws SQLException, InterruptedException, StoppedException {
            Instant until = clock.instant().plus(ANSWER);
            int failures = 0;
            String reported = null;
            while (true) {
                Map<UUID, Status> statuses = store.statuses(open);
                var answered = open.stream()
                        .filter(it -> statuses.get(it) != Status.REDRIVEN)
                        .toList();
                for (UUID one : answered) {
                    if (statuses.get(one) == Status.PARKED) {
                        failures++;
                        staysParked("dead letter %s failed again".formatted(one));
                    } else if (statuses.get(one) == Status.HANDLED) {
                        handled++;
                    }
                }
                Instant now = clock.instant();
                boolean hasAnswers = open.removeAll(answered);
                String pause = open.isEmpty() ? null : pause(open.getFirst());
                if (hasAnswers || !Objects.equals(pause, reported)) {
                    keep(Redrive.Status.RUNNING, pause);
                    reported = pause;
                }
                if (open.isEmpty()) {
                    return failures;
                }
                if (hasAnswers) {
                    until = now.plus(ANSWER);
                } else if (now.isAfter(until)) {
                    throw new StoppedException("%s messages were neither handled nor parked again within %s seconds%s"
                            .formatted(open.size(), ANSWER.toSeconds(), pause == null ? "" : "; " + pause));
                }
                if (Waits.happens(stopping, LOOK)) {
                    throw new StoppedException("the service stopped");
                }
            }
        }

        /** Returns null unless the handler of a dead letter is paused. */
        private @Nullable String pause(UUID letter) throws SQLException {
            Set<String> names = paused.get();
            if (names.isEmpty()) {
                return null;
            }
            return Sql.transact(database, it -> store.rows.find(it, letter, 0)).stream()
                    .flatMap(it -> Stream.of(
                            Objects.requireNonNullElse(
                                    Recipient.of(letters.participant, it.handler())
                                            .name(),
                                    String.valueOf(it.type())),
                            it.handler()))
                    .filter(names::contains)
                    .map("handler %s is paused, and its messages wait until it is resumed"::formatted)
                    .findFirst()
                    .orElse(null);
        }

        private void end(Redrive.Status status, @Nullable String outcome) {
            try {
                keep(status, outcome);
                log.info(
                        "Redrive {} of {} dead letters ended with {} sent and {} handled: {}",
                        id,
                        ids.size(),
                        sent,
                        handled,
                        isStopped ? "it was stopped" : outcome);
            } catch (SQLException e) {
                // Its row stays RUNNING until it has reported no progress for long enough.
                log.error(
                        "Redrive {} ended, but its result could not be stored, so its status is still RUNNING. The"
                                + " result was: {}. List the dead letters to see which are still parked",
                        id,
                        outcome,
                        e);
            }
        }

        private void keep(Redrive.Status status, @Nullable String outcome) throws SQLException {
            isStopped = Sql.transact(database, transaction -> {
                Sql.update(transaction, COUNT, sent, handled, clock.instant(), id);
                return Sql.update(transaction, SET_STATUS, status, outcome, id) == 0;
            });
        }
    }

    void close() throws InterruptedException {
        stopping.complete("the service stops");
        Thread thread = latest;
        if (thread != null) {
            thread.join(STOP);
        }
    }
}
