package dev.warren.system.replay;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.journal.StartPosition;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The journal, as the administrator reads it: each event once, in the order in which the broker took them. */
public final class JournalSource implements Source {

    private static final String CONNECTION = "replay reads the journal";
    private static final int PREFETCH = 1_000;

    /** The broker goes by when it took a message, by its own clock, which may be behind that of whoever said it. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /** Times before 1970 are none to the broker. */
    private static final Instant EARLIEST = Instant.EPOCH.plus(MARGIN);

    /** So many events in a row must be too late, because the clock of one publisher may be wrong. */
    private static final int LATER_EVENTS = 1_000;

    private final ConnectionFactory administrator;
    private final Instant from;
    private final Duration limit;
    private final Instant to;
    private volatile @Nullable Instant stoppedAt;

    /** @param from when the first event of interest was said */
    public JournalSource(ConnectionFactory administrator, Instant from) {
        this(administrator, from, Duration.ofDays(1));
    }

    /** @param limit for how long it may be read */
    public JournalSource(ConnectionFactory administrator, Instant from, Duration limit) {
        this(administrator, from, Instant.MAX.minus(MARGIN), limit);
    }

    private JournalSource(ConnectionFactory administrator, Instant from, Instant to, Duration limit) {
        this.to = to;
        this.limit = limit;
        this.administrator = administrator;
        this.from = from.isBefore(EARLIEST) ? EARLIEST : from;
    }

    /** Returns a source that ends where the journal's events are more than a minute later than the time. */
    public JournalSource until(Instant time) {
        return new JournalSource(administrator, from, time.isBefore(to) ? time : to, limit);
    }

    /** Returns the time of the event at which {@link #each} stopped before the journal's end. */
    public Optional<Instant> stoppedAt() {
        return Optional.ofNullable(stoppedAt);
    }

    @Override
    public void each(Consumer<Told> consumer) throws InterruptedException {
        Instant tooLate = to.plus(MARGIN);
        var later = new AtomicInteger();
        readUntil(from.minus(MARGIN), (message, position) -> {
            consumer.accept(message);
            message.at().ifPresent(at -> {
                if (!at.isAfter(tooLate)) {
                    later.set(0);
                } else if (later.incrementAndGet() == LATER_EVENTS) {
                    stoppedAt = at;
                }
            });
            return later.get() == LATER_EVENTS;
        });
    }

    /**
     * Reads the messages that reached the broker since a time, until one is the last that is needed.
     *
     * @return the position of that message; empty if the journal ended first
     */
    Optional<JournalPosition> readUntil(Instant since, BiPredicate<Told, JournalPosition> isLast)
            throws InterruptedException {
        var end = new CompletableFuture<Optional<JournalPosition>>();
        read(new StartPosition.Since(since), PREFETCH, end, new JournalListener() {
            /** The time of the preceding event, for an answer that has none. */
            private Instant latest = from;

            @Override
            public void accept(JournalEntry entry) {
                if (!end.isDone()) {
                    Told message = told(entry.properties(), entry.body(), latest);
                    latest = message.at().orElse(latest);
                    if (isLast.test(message, entry.mark())) {
                        end.complete(Optional.of(entry.mark()));
                    }
                }
            }

            @Override
            public void caughtUp() {
                end.complete(Optional.empty());
            }
        });
        return end.join();
    }

    /** Returns the messages at these offsets. */
    List<Told> at(List<Long> offsets) throws InterruptedException {
        var messages = new ArrayList<Told>();
        try (Connection broker = Connections.open(administrator, CONNECTION)) {
            for (long offset : offsets) {
                try (var scan = new JournalScan(broker, offset, offset, 1)) {
                    Delivery entry = scan.next();
                    if (entry == null) {
                        throw new IOException("it no longer has the entry at offset " + offset);
                    }
                    Instant latest =
                            messages.isEmpty() ? from : messages.getLast().at().orElse(from);
                    messages.add(told(entry.properties(), entry.body(), latest));
                }
            }
            return messages;
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new LocalException("JOURNAL_UNREADABLE", "the journal cannot be read: " + e, e);
        }
    }

    @Override
    public Optional<Instant> completeSince() throws InterruptedException {
        var beginning = new Beginning();
        read(new StartPosition.First(), 2, beginning.completeSince(), beginning);
        return beginning.completeSince().join();
    }

    private <T> void read(StartPosition start, int prefetch, CompletableFuture<T> end, JournalListener receiver)
            throws InterruptedException {
        var opened = new AtomicBoolean();
        var link = new ReconnectingConnection(CONNECTION, name -> {
            try {
                Connection connection = Connections.open(administrator, name);
                opened.set(true);
                return connection;
            } catch (IOException | TimeoutException e) {
                // One that is lost on the way is opened again; where there was none, nobody would wait for it.
                if (!opened.get()) {
                    end.completeExceptionally(e);
                }
                throw e;
            }
        });
        try (var reader = new JournalReader(link, start, prefetch, receiver).start()) {
            reader.ended().whenComplete((ended, failure) -> {
                if (failure != null) {
                    end.completeExceptionally(failure);
                }
            });
            end.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof LocalException expected) {
                throw expected;
            }
            String why = e.getCause() instanceof TimeoutException
                    ? "the end was not reached within " + limit
                    : "" + e.getCause();
            throw new LocalException("JOURNAL_UNREADABLE", "the journal cannot be read: " + why, e);
        }
    }

    /** As it was published: where it was in the stream is nobody else's business. */
    private static Told told(BasicProperties properties, byte[] body, Instant estimatedTime) {
        var headers = new HashMap<>(properties.getHeaders());
        headers.remove("x-stream-offset");
        var sent = new Told(properties.builder().headers(headers).build(), body);
        return AnswerEnvelope.complete(sent, estimatedTime).orElse(sent);
    }

    /** Finds out from when on a journal is complete, given its entries from the first that is kept. */
    static final class Beginning implements JournalListener {

        private final CompletableFuture<Optional<Instant>> completeSince = new CompletableFuture<>();
        private boolean isCut;

        /** When the first event that is kept was said; empty if everything is that there ever was. */
        CompletableFuture<Optional<Instant>> completeSince() {
            return completeSince;
        }

        @Override
        public void accept(JournalEntry entry) {
            // Offset 0 is the first there ever was.
            if (entry.offset() == 0) {
                completeSince.complete(Optional.empty());
            }
            isCut = true;
            // A bookmark does not tell its time: the event behind it does.
            new Told(entry.properties(), entry.body()).at().ifPresent(at -> completeSince.complete(Optional.of(at)));
        }

        /** If no event has told it by now, none is kept. */
        @Override
        public void caughtUp() {
            completeSince.complete(isCut ? Optional.of(Instant.now()) : Optional.empty());
        }
    }
}
