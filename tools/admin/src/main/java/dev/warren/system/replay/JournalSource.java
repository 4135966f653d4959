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

/** Reads the journal as the administrator: each event once, in the order in which the broker received them. */
public final class JournalSource implements Source {

    private static final String CONNECTION = "replay reads the journal";
    private static final int PREFETCH = 1_000;

    /** The broker seeks by its own time of receipt, and its clock may be behind the publisher's. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /** The broker accepts no time before 1970. */
    private static final Instant EARLIEST = Instant.EPOCH.plus(MARGIN);

    /** So many events in a row must be too late, because the clock of one publisher may be wrong. */
    private static final int LATER_EVENTS = 1_000;

    private final ConnectionFactory administrator;
    private final Instant from;
    private final Duration limit;
    private final Instant to;
    private volatile @Nullable Instant stoppedAt;

    /** @param from when the first wanted event was published */
    public JournalSource(ConnectionFactory administrator, Instant from) {
        this(administrator, from, Duration.ofDays(1));
    }

    /** @param limit how long reading may take */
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
    public void each(Consumer<StoredMessage> consumer) throws InterruptedException {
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
    public Optional<JournalPosition> readUntil(Instant since, BiPredicate<StoredMessage, JournalPosition> isLast)
            throws InterruptedException {
        var end = new CompletableFuture<Optional<JournalPosition>>();
        read(new StartPosition.Since(since), PREFETCH, end, new JournalListener() {
            /** The time of the preceding event, for an answer that has none. */
            private Instant latest = from;

            @Override
            public void accept(JournalEntry entry) {
                if (!end.isDone()) {
                    StoredMessage message = message(entry.properties(), entry.body(), latest);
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
    public List<StoredMessage> at(List<Long> offsets) throws InterruptedException {
        var messages = new ArrayList<StoredMessage>();
        try (Connection broker = Connections.open(administrator, CONNECTION)) {
            for (long offset : offsets) {
                try (var scan = new JournalScan(broker, offset, offset, 1)) {
                    Delivery entry = scan.next();
                    if (entry == null) {
                        throw new IOException("it no longer has the entry at offset " + offset);
                    }
                    Instant latest =
                            messages.isEmpty() ? from : messages.getLast().at().orElse(from);
                    messages.add(message(entry.properties(), entry.body(), latest));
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
                // A lost connection is opened again, but a first connection that fails is reported at once.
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

    /** Returns the message as it was published, without its position in the stream. */
    private static StoredMessage message(BasicProperties properties, byte[] body, Instant estimatedTime) {
        var headers = new HashMap<>(properties.getHeaders());
        headers.remove("x-stream-offset");
        var sent = new StoredMessage(properties.builder().headers(headers).build(), body);
        return AnswerEnvelope.complete(sent, estimatedTime).orElse(sent);
    }

    /** Finds the time since which a journal is complete, from its oldest entries. */
    static final class Beginning implements JournalListener {

        private final CompletableFuture<Optional<Instant>> completeSince = new CompletableFuture<>();
        private boolean isCut;

        /** Completes with the time of the oldest event, or empty if the journal has dropped nothing. */
        CompletableFuture<Optional<Instant>> completeSince() {
            return completeSince;
        }

        @Override
        public void accept(JournalEntry entry) {
            // Nothing precedes offset 0.
            if (entry.offset() == 0) {
                completeSince.complete(Optional.empty());
            }
            isCut = true;
            // A bookmark has no time, so that of the next event counts.
            new StoredMessage(entry.properties(), entry.body())
                    .at()
                    .ifPresent(at -> completeSince.complete(Optional.of(at)));
        }

        /** If no event has arrived by now, the journal has none. */
        @Override
        public void caughtUp() {
            completeSince.complete(isCut ? Optional.of(Instant.now()) : Optional.empty());
        }
    }
}
