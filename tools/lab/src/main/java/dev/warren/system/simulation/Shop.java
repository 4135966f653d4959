package dev.warren.system.simulation;

import dev.warren.edge.beans.ShopContract;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.NonRetryableException;
import dev.warren.orders.saga.Order;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.World;
import dev.warren.system.check.Call;
import dev.warren.system.simulation.Life.Setting;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** The world of the four services, with their customers, the provider and the mail server. */
final class Shop extends World {

    final Setting setting;
    final Parts parts;
    final Optional<Approvers> approvers;
    final Optional<Clerks> clerks;
    final WorldEvents events = new WorldEvents();
    final List<Contract<?>> contracts =
            List.of(events.contract(Map.of()), events.contract(Map.of("order.placed.v2", "order.placed.v1")));
    final Duration cancellationWindow;
    final Tables tables;
    final Acquirer provider;
    final SimulatedMail mail;
    private final Services services;
    private final Customers customers;

    /** The clients' record of what they asked and were answered. */
    final List<Call> calls = new ArrayList<>();

    Shop(Chance chance, Setting setting, Parts parts, Coverage coverage) {
        this(chance, setting, parts, coverage, Optional.empty(), Optional.empty());
    }

    Shop(
            Chance chance,
            Setting setting,
            Parts parts,
            Coverage coverage,
            Optional<Approvers> approvers,
            Optional<Clerks> clerks) {
        super(
                chance,
                setting.batchSize(),
                type -> ShopEvents.find(type).filter(it -> !it.personal()).isPresent());
        this.setting = setting;
        this.parts = parts;
        this.approvers = approvers;
        this.clerks = clerks;
        this.cancellationWindow = switch (chance.below(3)) {
            case 0 -> Duration.ZERO;
            case 1 -> Duration.ofMillis(1 + chance.millis(50));
            default -> Duration.ofHours(1);
        };
        this.tables = new Tables(this);
        this.provider = parts.acquirer(chance, clock);
        this.mail = new SimulatedMail(chance, tables, parts::messageId);
        this.services = new Services(this, coverage);
        this.customers = new Customers(this);
    }

    @Override
    protected void offer(List<Runnable> steps) {
        if (provider.isLate()) {
            steps.add(provider::catchUp);
        }
        provider.offer(this, services, steps);
        customers.offer(steps, services);
        approvers.ifPresent(it -> it.offer(this, steps));
        clerks.ifPresent(it -> it.offer(this, services, steps));
    }

    @Override
    protected boolean areClientsDone() {
        return customers.areDone() && clerks.map(it -> it.areDone(this)).orElse(true);
    }

    @Override
    protected boolean isSettled() {
        return !provider.isLate()
                && provider.isDone()
                && approvers.map(Approvers::areDone).orElse(true)
                && tables.orders.rows.values().stream().allMatch(Order::isSettled);
    }

    @Override
    public long state() {
        return super.state() + customers.history();
    }

    /** One for each order. */
    List<Long> ways() {
        return tables.orders.rows.keySet().stream()
                .map(order -> way(order.toString()))
                .toList();
    }

    void note(String client, Instant askedAt, Call.Request request, Call.Outcome outcome) {
        calls.add(new Call(calls.size() + 1L, client, askedAt, request, outcome));
    }

    /** Returns the outcome of a request whose response shows this order. */
    Call.Ok shown(Order order) {
        return new Call.Ok(clock.instant(), order.id().value(), order.status().name(), order.isSettled());
    }

    /** Returns the outcome of a request that was refused, or got no response. */
    Call.Outcome failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof NonRetryableException || cause instanceof ProblemException
                ? new Call.Fail(clock.instant(), 409)
                : new Call.Unknown(cause.getClass().getSimpleName());
    }

    Optional<Order> order(OrderId id) {
        return Optional.ofNullable(tables.orders.rows.get(id));
    }

    /** The contract of all services, with most bodies left unwritten: JSON is what costs, and its own tests know it better. */
    static final class WorldEvents {

        /** Every so manyth event goes the whole way through JSON. */
        private static final int WRITTEN = 64;

        private static final byte UNWRITTEN = 0;
        private static final int SIZE = 1 + Integer.BYTES;

        private final List<Object> unwritten = new ArrayList<>();
        private int said;

        Contract<Object> contract(Map<String, String> publishedInstead) {
            return new ShopContract(Privacy.NONE, publishedInstead) {
                @Override
                public Object read(String type, byte[] json) {
                    return WorldEvents.this.read(type, json);
                }

                @Override
                public byte[] write(String type, Object event) {
                    return WorldEvents.this.write(type, event);
                }
            };
        }

        private byte[] write(String type, Object event) {
            if (said++ % WRITTEN == 0) {
                return ShopEvents.write(type, event);
            }
            unwritten.add(event);
            return ByteBuffer.allocate(SIZE)
                    .put(UNWRITTEN)
                    .putInt(unwritten.size() - 1)
                    .array();
        }

        Object read(String type, byte[] body) {
            return body.length == SIZE && body[0] == UNWRITTEN
                    ? unwritten.get(ByteBuffer.wrap(body).getInt(1))
                    : ShopEvents.read(type, body);
        }
    }
}
