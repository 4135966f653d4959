package dev.warren.internal.runtime;

import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition;
import dev.warren.internal.runtime.Decoder.Expected;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Decodes the oldest and the newest entries of the journal. Reading a stream removes nothing from it. */
final class JournalSample {
    static final String SUBJECT = "the events in the journal";
    static final int AT_EACH_END = 2_000;

    private static final int PREFETCH = 100;

    private final Deployment deployment;
    private final Duration time;
    private final Findings findings;
    private final Decoder decoder;
    private volatile long lastOffset = -1;
    private volatile boolean hasSkipped;

    /** @param time for each end of the journal */
    JournalSample(Deployment deployment, Duration time, Findings findings) {
        this.deployment = deployment;
        this.time = time;
        this.findings = findings;
        decoder = new Decoder(deployment, Expected.SOME);
    }

    void run() throws IOException, TimeoutException, InterruptedException {
        if (deployment.service().consumes().isEmpty()
                || !Topology.of(deployment).queues().contains(Definitions.JOURNAL)
                || !isReadable()) {
            return;
        }
        if (!reachesEnd(new StartPosition.First(), AT_EACH_END)) {
            boolean ended = reachesEnd(new StartPosition.Tail(AT_EACH_END), Long.MAX_VALUE);
            if (hasSkipped || !ended) {
                findings.add(
                        Findings.SAMPLED, "only %s entries of the journal were decoded".formatted(decoder.count()));
            }
        }
        decoder.report("journal entries", findings);
    }

    private boolean isReadable() throws IOException, TimeoutException {
        var probes = new Probes(deployment.connect(deployment.service().name() + " checks"));
        try {
            if (probes.findQueue(Definitions.JOURNAL).isMissing()) {
                return false;
            }
            boolean isRefused = probes.consume(Definitions.JOURNAL).isRefused();
            if (isRefused) {
                findings.notChecked(SUBJECT, "the broker user may not read " + Definitions.JOURNAL);
            }
            return !isRefused;
        } finally {
            probes.close();
        }
    }

    private boolean reachesEnd(StartPosition start, long most) throws InterruptedException {
        var ended = new CompletableFuture<Boolean>();
        var receiver = new JournalListener() {
            private boolean isFirst = true;

            @Override
            public void accept(JournalEntry entry) {
                hasSkipped |= isFirst && lastOffset >= 0 && entry.offset() > lastOffset + 1;
                isFirst = false;
                if (decoder.count() >= most) {
                    ended.complete(false);
                } else if (!ended.isDone() && entry.offset() > lastOffset) {
                    lastOffset = entry.offset();
                    decoder.decode(entry.properties(), entry.body());
                }
            }

            @Override
            public void caughtUp() {
                ended.complete(true);
            }
        };
        var link = new ReconnectingConnection(deployment.service().name() + " checks the journal", deployment::connect);
        try (var reader = new JournalReader(link, start, PREFETCH, receiver).start()) {
            if (!Waits.happens(ended, time)) {
                String reason = Objects.requireNonNullElse(reader.problem(), "reading it took too long");
                findings.notChecked(SUBJECT, reason);
                ended.complete(false);
            }
            return ended.join();
        }
    }
}
