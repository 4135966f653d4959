package dev.warren.system.replay;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The journal, as the administrator reads it: each event once, in the order in which the broker took them. */
public final class JournalSource implements Source {

    private static final int PREFETCH = 1_000;

    /** The broker goes by when it took a message, by its own clock, which may be behind that of whoever said it. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /** Times before 1970 are none to the broker. */
    private static final Instant EARLIEST = Instant.EPOCH.plus(MARGIN);

    private final ConnectionFactory administrator;
    private final Instant from;
    private final Duration limit;

    /** @param from when the first event of interest was said */
    public JournalSource(ConnectionFactory administrator, Instant from) {
        this(administrator, from, Duration.ofDays(1));
    }

    /** @param limit for how long it may be read */
    public JournalSource(ConnectionFactory administrator, Instant from, Duration limit) {
        this.limit = limit;
        this.administrator = administrator;
        this.from = from.isBefore(EARLIEST) ? EARLIEST : from;
    }

    @Override
    public void each(Consumer<Told> consumer) throws InterruptedException {
        var end = new CompletableFuture<Void>();
        read(new StartPosition.Since(from.minus(MARGIN)), PREFETCH, end, new JournalListener() {
            /** The time of the preceding event, for an answer that has none. */
            private Instant latest = from;

            @Override
            public void accept(JournalEntry entry) {
                if (!end.isDone()) {
                    Told sent = told(entry);
                    Told message = AnswerEnvelope.complete(sent, latest).orElse(sent);
                    latest = message.at().orElse(latest);
                    consumer.accept(message);
                }
            }

            @Override
            public void caughtUp() {
                end.complete(null);
            }
        });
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
        var link = new ReconnectingConnection("replay reads the journal", name -> {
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
    private static Told told(JournalEntry entry) {
        BasicProperties properties = entry.properties();
        var headers = new HashMap<>(properties.getHeaders());
        headers.remove("x-stream-offset");
        return new Told(properties.builder().headers(headers).build(), entry.body());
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
