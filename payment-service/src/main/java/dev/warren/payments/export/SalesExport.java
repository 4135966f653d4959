package dev.warren.payments.export;

import dev.warren.edge.paging.Days;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.payments.export.Movements.Source;
import io.micronaut.scheduling.TaskExecutors;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Produces the CSV file of a period, one page of movements at a time. Never blocks its caller. Thread-safe. */
@Singleton
public final class SalesExport {

    private final Movements movements;
    private final TaxLookup taxes;
    private final Scheduler blocking;

    SalesExport(Movements movements, TaxLookup taxes, @Named(TaskExecutors.BLOCKING) ExecutorService executor) {
        this.movements = movements;
        this.taxes = taxes;
        this.blocking = Schedulers.fromExecutor(executor, true);
    }

    /**
     * Returns the chunks of the file once its first page is ready, so that an outage can still become a 503. Each
     * further page is read only when it is requested. The chunks can be consumed once.
     *
     * @param days with a first and a last day
     */
    public Mono<Flux<byte[]>> of(Days days, ZoneId zone) {
        var pages = new Pages(days, zone);
        Flux<byte[]> rest = Flux.generate(sink -> {
            try {
                String page = pages.next();
                if (page.isEmpty()) {
                    sink.complete();
                } else {
                    sink.next(page.getBytes(StandardCharsets.UTF_8));
                }
            } catch (SQLException | IOException e) {
                sink.error(e);
            }
        });
        return Mono.fromCallable(() -> (SalesCsv.HEADER + pages.next()).getBytes(StandardCharsets.UTF_8))
                .subscribeOn(blocking)
                .map(first -> rest.subscribeOn(blocking).startWith(Mono.just(first)));
    }

    /** The position of one export. */
    private final class Pages {

        private final Days days;
        private final ZoneId zone;
        private final Deque<Source> sources = new ArrayDeque<>(List.of(Source.values()));
        private @Nullable Movement last;

        /** It shrinks while the orders have too many rates and returns for one reply. */
        private int pageSize = OrderTaxes.MOST_ORDERS;

        Pages(Days days, ZoneId zone) {
            this.days = days;
            this.zone = zone;
        }

        /** Returns the lines of the next page, or an empty text at the end. Blocks. */
        String next() throws SQLException, IOException {
            while (!sources.isEmpty()) {
                List<Movement> page = movements.page(sources.getFirst(), days, last, pageSize);
                if (page.isEmpty()) {
                    sources.removeFirst();
                    last = null;
                    continue;
                }
                List<UUID> orderIds =
                        page.stream().map(Movement::orderId).distinct().toList();
                Optional<Map<UUID, OfOrder>> orders = taxes.of(orderIds);
                if (orders.isPresent()) {
                    last = page.getLast();
                    pageSize = Math.min(pageSize + 1 + pageSize / 4, OrderTaxes.MOST_ORDERS);
                    boolean areSales = sources.getFirst() == Source.PAYMENTS;
                    return lines(page, areSales ? Map.of() : movements.reversals(orderIds), orders.get());
                }
                pageSize = page.size() / 2;
            }
            return "";
        }

        private String lines(List<Movement> page, Map<UUID, List<Movement>> reversals, Map<UUID, OfOrder> orders)
                throws IOException {
            var lines = new StringBuilder();
            for (Movement movement : page) {
                OfOrder order = orders.get(movement.orderId());
                for (var part : TaxSplit.of(movement, reversals.getOrDefault(movement.orderId(), List.of()), order)) {
                    SalesCsv.print(lines, movement, part, order, zone);
                }
            }
            return lines.toString();
        }
    }
}
