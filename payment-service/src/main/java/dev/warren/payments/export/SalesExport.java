package dev.warren.payments.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.edge.paging.Days;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.payments.export.Admission.Permit;
import dev.warren.payments.ledger.Bookkeeper;
import dev.warren.payments.ledger.Ledger;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.storage.TimeRange;
import io.micronaut.http.HttpStatus;
import io.micronaut.scheduling.TaskExecutors;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.concurrent.ExecutorService;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Produces the CSV file of a period from the ledger. Never blocks its caller. Thread-safe. */
@Singleton
public final class SalesExport {

    /** With one more request to order-service, this stays below the ten seconds that a gateway waits by default. */
    private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(4);

    private final Admission admission = new Admission(InstantSource.system());
    private final Ledger ledger;
    private final Bookkeeper bookkeeper;
    private final PaymentProvider provider;
    private final Scheduler blocking;

    SalesExport(
            Ledger ledger,
            Bookkeeper bookkeeper,
            PaymentProvider provider,
            @Named(TaskExecutors.BLOCKING) ExecutorService executor) {
        this.ledger = ledger;
        this.bookkeeper = bookkeeper;
        this.provider = provider;
        this.blocking = Schedulers.fromExecutor(executor, true);
    }

    /**
     * Returns the chunks of the file once the first is ready, so that a refusal or an outage can still become a 503.
     * Each further chunk is read only when it is requested. The chunks can be consumed once.
     *
     * @param days with a first and a last day
     */
    public Mono<Flux<byte[]>> of(Days days, ZoneId zone) {
        return Mono.fromCallable(() -> begin(TimeRange.of(days), zone)).subscribeOn(blocking);
    }

    private Flux<byte[]> begin(TimeRange period, ZoneId zone) throws SQLException, IOException {
        Permit permit = admission
                .tryAcquire()
                .orElseThrow(() -> unavailable("%s exports are running, which is the limit. Try again in a few seconds"
                        .formatted(Admission.MOST_EXPORTS)));
        boolean continues = false;
        try {
            if (!bookkeeper.catchUp(period.start(), TIME_TO_CATCH_UP)) {
                throw unavailable("The ledger is still being filled for this period. Try again later");
            }
            var chunks = new Chunks(ledger, period, zone, provider.mode());
            Flux<byte[]> first = Flux.just(chunks.next().getBytes(UTF_8));
            continues = chunks.hasNext();
            return continues
                    ? Flux.<byte[]>generate(sink -> emit(chunks, permit, sink))
                            .subscribeOn(blocking)
                            .startWith(first)
                            .doOnTerminate(permit::release)
                            .doOnCancel(permit::release)
                    : first;
        } finally {
            if (!continues) {
                permit.release();
            }
        }
    }

    private static void emit(Chunks chunks, Permit permit, SynchronousSink<byte[]> sink) {
        if (!permit.renew()) {
            sink.error(unavailable("The export gave way to another, because its client had stopped reading"));
            return;
        }
        try {
            String chunk = chunks.next();
            if (chunk.isEmpty()) {
                sink.complete();
            } else {
                sink.next(chunk.getBytes(UTF_8));
            }
        } catch (SQLException | IOException e) {
            sink.error(e);
        }
    }

    private static ProblemException unavailable(String detail) {
        return new ProblemException(HttpStatus.SERVICE_UNAVAILABLE, Codes.UNAVAILABLE, detail);
    }
}
