package dev.warren.system.check.collect;

import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Evidence.Broker;
import dev.warren.system.check.Evidence.Instances;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Recipient;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import dev.warren.system.text.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import me.tongfei.progressbar.ProgressBar;

/** The evidence of an idle system, from snapshots of its databases that the constructor takes. */
final class LiveArchive implements Archive {

    /** Limits the unexpected rows that are read. This many suffice to diagnose a fault. */
    private static final int MOST = 100_000;

    /** Extracts the order from an idempotency key that payment-service sends to the provider. */
    static final String ORDER_OF_KEY = "substring(key from '^(?:capture|refund)-([0-9a-f-]{36})')";

    /** A payment that Stripe refuses before it creates an intent has no ledger entry. */
    private static final String BOOKED_REASON =
            "(select reason from simulated_provider_ledger where key = 'capture-' || order_id)";

    private static final String SHARED_KEY = """
            where (user_id, idempotency_key) in (
                select user_id, idempotency_key from orders where idempotency_key is not null group by 1, 2 having count(*) > 1)""";
    private static final String SPENDING = """
            select user_id, user_id, 'RESERVED', sum(amount_minor)::bigint, min(currency)
            from reservations where status = 'RESERVED' group by user_id order by user_id""";

    /** The columns of {@code orders} that data format 13 lacks, and what to read instead. */
    private static final Map<String, String> LATER_COLUMNS =
            Map.of("payment_abandoned", "false", "confirmed_at", "null::timestamptz");

    /** Until the upgrade, a paid order keeps its reservation. This reads the rows as the upgrade will leave them. */
    private static final String RESERVATIONS_BEFORE_UPGRADE =
            "select order_id, user_id, replace(status, 'RESERVED', 'PAID'), amount_minor, currency from reservations";

    private static final String ACCOUNTS_BEFORE_UPGRADE = """
            select user_id, limit_minor, currency, reserved_minor - coalesce(held, 0), currency, name is null, sequence
            from accounts left join (
                select user_id, sum(amount_minor)::bigint as held from reservations where status = 'RESERVED' group by user_id
            ) as released using (user_id)""";

    private static final String PARKED = "select '%s', message_id, reason from dead_letters where ";

    /** The tour's damaged copies are not in the journal. Their effect on the databases is still checked. */
    private static final String NOT_OF_THE_TOUR = """
            where %s::text not in (
                select message_id from dead_letters where status = 'HANDLED' and position('/tour'::bytea in properties) > 0)""";

    /** The source of one kind of rows, and their sort order. */
    private record Table(String service, String rows, String order) {}

    private static final Map<Class<?>, Table> TABLES = Map.of(
            Order.class,
            new Table("order-service", """
                    select id, user_id, total_minor, currency, idempotency_key, status,
                        case when refusal_code = 'timeout' then 'APPROVAL_TIMEOUT'
                            when refusal_code is not null then 'APPROVAL_REFUSED'
                            when cancelled_by_staff then 'BY_STAFF'
                            when payment_abandoned then 'PAYMENT_ABANDONED'
                            else reason end,
                        outstanding, sequence, deadline, awaiting, refused_by, refusal_code, confirmed_at
                    from orders""", "id"),
            Line.class,
            new Table(
                    "order-service",
                    "select order_id, event_id, said from (select * from order_events %s) as order_events"
                            .formatted(NOT_OF_THE_TOUR.formatted("event_id")),
                    "order_id, position"),
            Account.class,
            new Table("user-service", """
                    select user_id, limit_minor, currency, reserved_minor, currency, name is null, sequence
                    from accounts""", "user_id"),
            Reservation.class,
            new Table("user-service", """
                    select order_id, user_id, case when paid and status = 'WAIVED' then 'PAID' else status end,
                        amount_minor, currency
                    from reservations""", "order_id"),
            Payment.class,
            new Table("payment-service", """
                    select payment_id, order_id, amount_minor, currency, status, reason, capture_reference, refund_reference,
                        (details::json ->> 'returnedMinor')::bigint, (details::json ->> 'keptMinor')::bigint,
                        (select json_object_agg(it ->> 'key', replace(it -> 'amount' ->> 'amount', '.', '')::bigint)
                            from json_array_elements(details::json -> 'returns' -> 'refunds') as it
                            where it ->> 'status' not in ('WITHDRAWN', 'CANCELLED')),
                        -- As JSON, because a database of an earlier release lacks these columns.
                        details is not null and (to_jsonb(payments) ->> 'refund_decisions' is not null or coalesce(
                            (to_jsonb(payments) ->> 'needs_operator')::boolean, details like '%"CANCELLED"%'))
                    from payments""", "order_id"),
            Entry.class,
            new Table("payment-service", """
                    select key, kind, %s::uuid, reference, amount_minor, currency, capture_reference, entered_at
                    from simulated_provider_ledger""".formatted(ORDER_OF_KEY), ORDER_OF_KEY + " collate \"C\" nulls first"),
            Recipient.class,
            new Table("user-service", "select user_id, email, name is null from accounts", "user_id"),
            Notification.class,
            new Table(
                    "notification-service",
                    "select notification_id, order_id, user_id, concat_ws('#', template, nullif(serial, 0)), status, failure from notifications",
                    "order_id"));

    private final LiveSystem system;
    private final Limits limits;
    private final List<Entry> elsewhere;
    private final Instant takenAt = Instant.now();
    private final Map<String, Snapshot> databases = new HashMap<>();
    private final Map<String, Set<String>> hears;
    private final Map<String, Upgrade> upgrades = new HashMap<>();
    private final List<String> orderColumns;
    private List<Parked> parked = List.of();

    LiveArchive(LiveSystem system, Limits limits) {
        this.system = system;
        this.limits = limits;
        this.elsewhere = system.stripe().get();
        hears = system.participants().stream().collect(Collectors.toMap(Participant::name, Participant::consumes));
        hears.keySet().forEach(service -> database(service).now());
        orderColumns = database("order-service")
                .rows(String.class, "select attname::text from pg_attribute where attrelid = to_regclass('orders')");
        Upgrade.CHANGES.keySet().forEach(this::upgrade);
    }

    /** @param settled empty if nothing has changed since the system became quiet */
    Coverage coverage(Optional<Settled> settled) {
        var reader = new CoverageReader(databases);
        // The services' clocks are closer to that of their database than to that of an operator's machine.
        Instant databaseTime = database("order-service").now();
        Duration ahead = Duration.between(Instant.now(), databaseTime);
        return reader.read(settled.map(it -> reader.activity(it.at().plus(ahead), it.wasIdle()))
                .orElse(Coverage.Activity.NONE));
    }

    DeferredEmails deferredEmails() {
        return DeferredEmails.in(database("notification-service"));
    }

    /** A payment names its provider only by the form of its reference. This ledger is the simulated provider's. */
    @Override
    public boolean hasLedgerOf(Payment payment) {
        return Objects.toString(payment.captureReference(), "").startsWith("sim_");
    }

    private Upgrade upgrade(String service) {
        return upgrades.computeIfAbsent(service, it -> Upgrade.of(it, database(it)));
    }

    private String forThisSchema(String query) {
        String adapted = query;
        for (var column : LATER_COLUMNS.entrySet()) {
            adapted = orderColumns.contains(column.getKey())
                    ? adapted
                    : adapted.replace(column.getKey(), column.getValue());
        }
        return adapted;
    }

    /** The upgrade has released every reservation without an event, so the earlier ones count against no limit. */
    Event judged(Event event) {
        Upgrade upgrade = upgrade("user-service");
        return event.kind().equals("user.credit-reserved")
                        && !upgrade.isPending()
                        && event.at().isBefore(upgrade.at())
                ? event.withoutAmount()
                : event;
    }

    private Snapshot database(String service) {
        return databases.computeIfAbsent(service, it -> Snapshot.of(it, system));
    }

    private Table table(Class<?> type) {
        Table table = Optional.ofNullable(TABLES.get(type)).orElseThrow();
        if (type == Order.class) {
            return new Table(table.service(), forThisSchema(table.rows()), table.order());
        }
        if (type == Reservation.class && upgrade("user-service").isPending()) {
            return new Table(table.service(), RESERVATIONS_BEFORE_UPGRADE, table.order());
        }
        if (type == Account.class && upgrade("user-service").isPending()) {
            return new Table(table.service(), ACCOUNTS_BEFORE_UPGRADE, table.order());
        }
        return type == Payment.class && !elsewhere.isEmpty()
                ? new Table(table.service(), table.rows().replace("reason", BOOKED_REASON), table.order())
                : table;
    }

    @Override
    public Optional<Instant> events(Consumer<Event> each) {
        var journal = system.admin()
                .get("queues/%s/%s".formatted(ManagementApi.encoded(system.vhost()), Definitions.JOURNAL));
        try (var bar = Progress.of("journal", journal.path("messages").asLong()).build()) {
            return Journal.each(system, Instant.EPOCH, event -> {
                each.accept(judged(event));
                bar.step();
            });
        }
    }

    @Override
    public <T> Iterator<T> rows(Class<T> type) {
        Table table = table(type);
        Snapshot database = database(table.service());
        var rows = database.each(type, table.rows() + " order by " + table.order());
        if (type != Order.class && type != Account.class) {
            return rows;
        }
        String counted = type == Order.class ? "orders" : "accounts";
        return shown(rows, counted, database.count("select count(*) from " + counted));
    }

    /** Reads all rows into memory. */
    Ledger books() {
        return new Ledger(
                all(Order.class),
                all(Account.class),
                all(Reservation.class),
                all(Payment.class),
                ledger(),
                all(Recipient.class),
                all(Notification.class),
                all(Line.class));
    }

    <T> List<T> select(Class<T> type, String column, Set<UUID> ids) {
        Table table = table(type);
        String query = "%s where %s = any(?) order by %s".formatted(table.rows(), column, table.order());
        return database(table.service()).rows(type, query, (Object) ids.toArray(UUID[]::new));
    }

    private List<Entry> ledger() {
        return Stream.concat(all(Entry.class).stream(), elsewhere.stream())
                .sorted(Comparator.comparing(Entry::orderId, Comparator.nullsFirst(Rows.BY_ID)))
                .toList();
    }

    private <T> List<T> all(Class<T> type) {
        Table table = table(type);
        return database(table.service()).rows(type, table.rows() + " order by " + table.order());
    }

    @Override
    public Iterator<Reservation> spending() {
        return upgrade("user-service").isPending()
                ? Collections.emptyIterator()
                : database("user-service").each(Reservation.class, SPENDING);
    }

    @Override
    public List<Recipient> recipients(Set<UUID> users) {
        return select(Recipient.class, "user_id", users);
    }

    @Override
    public Map<String, Set<String>> hears() {
        return hears;
    }

    @Override
    public Iterator<UUID> inbox(String service) {
        if (handlerInboxes(service).isPresent()) {
            return Collections.emptyIterator();
        }
        return database(service)
                .each(
                        UUID.class,
                        "select message_id from inbox %s order by right(message_id::text, 17) collate \"C\""
                                .formatted(
                                        Set.of("order-service", "user-service").contains(service)
                                                ? NOT_OF_THE_TOUR.formatted("message_id")
                                                : ""));
    }

    @Override
    public Set<UUID> completedByHandlers(String service, List<Event> events) {
        return handlerInboxes(service)
                .map(it -> it.completed(events))
                .orElseGet(() -> events.stream()
                        .filter(upgrade(service)::missed)
                        .map(Event::id)
                        .collect(Collectors.toSet()));
    }

    private Optional<HandlerInboxes> handlerInboxes(String service) {
        return system.participants().stream()
                .filter(it -> it.name().equals(service) && HandlerInboxes.areNeededFor(it))
                .findFirst()
                .map(it -> new HandlerInboxes(it, database(service)));
    }

    @Override
    public Set<UUID> handled(String service, Set<UUID> messages) {
        return new HashSet<>(
                database(service).rows(UUID.class, "select message_id from inbox where message_id = any(?)", (Object)
                        messages.toArray(UUID[]::new)));
    }

    @Override
    public List<Parked> parked(String service, Set<UUID> messages) {
        Set<String> ids = messages.stream().map(UUID::toString).collect(Collectors.toSet());
        var found = new ArrayList<>(database(service)
                .rows(
                        Parked.class,
                        PARKED.formatted(service) + "status in ('PARKED', 'DISCARDED') and message_id = any(?)",
                        (Object) ids.toArray(String[]::new)));
        parked.stream()
                .filter(it -> it.service().equals(service) && ids.contains(it.messageId()))
                .forEach(found::add);
        return found;
    }

    @Override
    public Evidence rest() {
        return rest("true", broker());
    }

    /** Leaves out the messages that are still in transit. One that is stuck in a queue violates I10. */
    Evidence restBefore(Instant settled) {
        Broker broker = broker();
        return rest("said_at <= '%s'".formatted(settled), new Broker(List.of(), broker.bindings(), broker.catalogue()));
    }

    private Evidence rest(String unpublished, Broker broker) {
        parked = parked();
        Map<String, Set<UUID>> outboxes = new HashMap<>();
        databases.forEach((service, database) -> outboxes.put(
                service,
                new HashSet<>(database.rows(
                        UUID.class, "select id from outbox where %s limit %s".formatted(unpublished, MOST)))));
        var shared =
                database("order-service").rows(Order.class, table(Order.class).rows() + " " + SHARED_KEY);
        return new Evidence(
                takenAt,
                limits,
                Optional.empty(),
                new Ledger(shared, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                new Traffic(hears, List.of(), Map.of(), outboxes, parked, List.of()),
                Optional.of(broker),
                Optional.empty(),
                Optional.of(instances()),
                Optional.empty());
    }

    /** A shop that has not been upgraded may keep the definitions of its release. */
    private Broker broker() {
        Broker broker = BrokerState.of(system);
        var expected = new HashSet<>(broker.catalogue());
        if (upgrade("user-service").isPending()) {
            expected.removeIf(Upgrade::adds);
        }
        return new Broker(broker.queues(), broker.bindings(), expected);
    }

    /** Returns the services' stored dead letters, and the messages that are still in their dead-letter queues. */
    private List<Parked> parked() {
        var all = new ArrayList<Parked>();
        for (Participant participant : system.participants()) {
            Snapshot database = database(participant.name());
            if (database.has("dead_letters")) {
                all.addAll(database.rows(
                        Parked.class,
                        PARKED.formatted(participant.name()) + "status = 'PARKED' order by id limit " + MOST));
            }
            // The messages are requeued, which on a quorum queue only raises their delivery count.
            var messages = system.admin()
                    .post(
                            "queues/%s/%s/get"
                                    .formatted(ManagementApi.encoded(system.vhost()), participant.deadQueue()),
                            Map.of("count", MOST, "ackmode", "ack_requeue_true", "encoding", "base64", "truncate", 0));
            for (var message : messages) {
                var properties = message.path("properties");
                all.add(new Parked(
                        participant.name(),
                        properties.path("message_id").asText(null),
                        properties.path("headers").path("warren-reason").asText(null)));
            }
        }
        return all;
    }

    private Instances instances() {
        Map<String, Set<String>> views = new HashMap<>();
        system.edges().forEach((instance, edge) -> {
            Set<String> known = edge.known().keySet();
            if (known.isEmpty()) {
                throw new LocalException(
                        "REGISTRY_UNREADABLE",
                        instance + " returned no service registry entries. Check ./warren status");
            }
            views.put(
                    instance, LiveSystem.ofTheSameServices(known, system.edges().keySet()));
        });
        return new Instances(system.edges().keySet(), views, List.of());
    }

    @Override
    public <T> Iterator<T> shown(Iterator<T> rows, String name, long count) {
        return ProgressBar.wrap(rows, Progress.of(name, count));
    }

    @Override
    public void close() {
        databases.values().forEach(Snapshot::close);
    }
}
