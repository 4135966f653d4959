package dev.warren.payments.ledger;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.events.OrderTaxes.OfReturn;
import dev.warren.events.TaxAmount;
import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.ledger.Entry.Section;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderHistory;
import dev.warren.payments.storage.TimeRange;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A ledger in a real database, with a fake order-service. It stores payments with the columns that every release
 * writes. Each order has 10.70 at 7 %, 23.80 at 19 % and 8.00 without a rate, and its return 1 is 11.90 at 19 %.
 */
public final class TestBooks {

    /** In the future, because the database books nothing more than half an hour back. */
    private static final Instant DAY_ZERO = Instant.parse("2126-02-28T12:00:00Z");

    public final Set<UUID> unknownOrders = new HashSet<>();
    boolean isOrderServiceUp = true;
    int largestReply = Integer.MAX_VALUE;

    private final MigratedDatabase database;
    private Bookkeeper bookkeeper;

    public TestBooks(MigratedDatabase database) {
        this.database = database;
        this.bookkeeper = new Bookkeeper(database, this::taxes, null);
    }

    LostEntries recoverFrom(ProviderHistory history, PaymentProvider provider, Clock clock) {
        var lostEntries = new LostEntries(database, history, provider, this::taxes, clock);
        bookkeeper = new Bookkeeper(database, this::taxes, lostEntries);
        return lostEntries;
    }

    Bookkeeper bookkeeper() {
        return bookkeeper;
    }

    /** Returns noon of that day in March 2126. */
    public static Instant march(int day) {
        return DAY_ZERO.plus(Duration.ofDays(day));
    }

    public static UUID order(int number) {
        return new UUID(0, number);
    }

    private Optional<List<OfOrder>> taxes(List<UUID> orderIds) {
        if (!isOrderServiceUp) {
            throw new UnavailableException("The test's outage", Duration.ZERO, null);
        }
        return Optional.of(orderIds.stream()
                        .filter(it -> !unknownOrders.contains(it))
                        .map(TestBooks::taxOf)
                        .toList())
                .filter(_ -> orderIds.size() <= largestReply);
    }

    public static OfOrder taxOf(UUID order) {
        return new OfOrder(
                order,
                "cart-" + order.getLeastSignificantBits(),
                "DE",
                List.of(
                        new TaxAmount(ExactRate.parse("0.07"), eur("10.00"), eur("0.70"), eur("10.70")),
                        new TaxAmount(ExactRate.parse("0.19"), eur("20.00"), eur("3.80"), eur("23.80"))),
                List.of(new OfReturn(1, List.of(eur("0"), eur("11.90"), eur("0")), List.of(eur("0"), eur("1.90")))));
    }

    private static Money eur(String amount) {
        return Money.parse("EUR " + amount);
    }

    public void capture(int order, Instant time) throws SQLException {
        capture(order(order), "pi_" + order, time);
    }

    void capture(UUID order, String reference, Instant time) throws SQLException {
        run("""
                insert into payments (order_id, payment_id, user_id, amount_minor, currency, method, requested_at,
                    status, updated_at, is_cancelled, asking_since, attempts, deadline)
                values (?, md5(?::text)::uuid, ?, 4250, 'EUR', 'pm', ?, 'CAPTURING', ?, false, now(), 1, now())""", order, order, order, time, time);
        run("""
                update payments set status = 'CAPTURED', capture_reference = ?, sequence = 1, said_at = updated_at
                where order_id = ?""", reference, order);
    }

    /**
     * Replaces a payment's refunds and disputes.
     *
     * @param movements each as {@code NAME AMOUNT STATUS}. A name that begins with {@code du_} is a dispute's
     *     reference, one with {@code re_} a refund's, and any other is the end of a refund's key
     */
    public void change(int order, Instant time, String... movements) throws SQLException {
        change(order(order), time, movements);
    }

    void change(UUID order, Instant time, String... movements) throws SQLException {
        String refunds = fields(movements)
                .filter(it -> !it[0].startsWith("du_"))
                .map(it -> """
                        {"key":"%s","amount":{"amount":"%s","currency":"EUR"},"status":"%s","reference":%s}""".formatted(
                                it[0].startsWith("re_") ? it[0] : "refund-" + order + "-" + it[0],
                                it[1],
                                it[2],
                                it[2].equals("ASKED") ? null : "\"re_" + it[0].replaceFirst("^re_", "") + "\""))
                .collect(joining(","));
        String disputes = fields(movements)
                .filter(it -> it[0].startsWith("du_"))
                .map(it -> """
                        {"reference":"%s","amount":{"amount":"%s","currency":"EUR"},"outcome":"%s"}""".formatted(it[0], it[1], it[2]))
                .collect(joining(","));
        String details = "{\"returns\":{\"refunds\":[%s],\"disputes\":[%s]}}".formatted(refunds, disputes);
        run("update payments set details = ?, updated_at = ? where order_id = ?", details, time, order);
    }

    private static Stream<String[]> fields(String[] movements) {
        return Stream.of(movements).map(it -> it.split(" "));
    }

    /** Leaves what the release before the ledger would have stored, and the migration's empty tables. */
    public void upgrade() throws SQLException {
        database.executeAsOwner("truncate ledger, ledger_queue, ledger_copy");
    }

    public void run(String sql, @Nullable Object... values) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, sql, values));
    }

    public void catchUp() throws SQLException {
        assertThat(bookkeeper.catchUp(Instant.EPOCH, Duration.ofHours(1))).isTrue();
    }

    /** Books everything, and returns the entries by their time. */
    List<Entry> entries() throws SQLException {
        catchUp();
        return booked();
    }

    List<Entry> booked() throws SQLException {
        var always = new TimeRange(Instant.EPOCH, march(1000));
        var all = new ArrayList<Entry>();
        for (Section section : Section.values()) {
            all.addAll(new Ledger(database).page(section, always, null, 100_000));
        }
        all.sort(Comparator.comparing(Entry::time).thenComparing(Entry::number));
        return all;
    }

    /** Returns such as {@code 3 reversal of REFUND 10.00} for each entry, beginning with its day in March. */
    List<String> lines() throws SQLException {
        return entries().stream()
                .map(it -> "%s %s%s %s"
                        .formatted(
                                Duration.between(DAY_ZERO, it.time()).toDays(),
                                it.isReversal() ? "reversal of " : "",
                                it.type(),
                                it.amount().getAmount()))
                .toList();
    }
}
