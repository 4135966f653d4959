package dev.warren.orders.storage;

import dev.warren.messaging.database.Sql;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Selects orders for a list. Each method returns a narrower filter. Immutable. */
public final class OrderFilter {
    public static final OrderFilter ALL = new OrderFilter();

    /** The expression in the indexes. */
    static final String STATE = "order_state(status, outstanding, fulfilled_at)";

    record State(Phase phase, boolean isFulfilled) {
        int number() {
            return 2 * phase.position() + (isFulfilled ? 1 : 0);
        }
    }

    List<State> states;

    @Nullable
    List<UUID> users;

    @Nullable
    String reference;

    @Nullable
    List<Money> totals;

    @Nullable
    Condition candidates;

    Condition rest = Condition.ANY;
    UUID first = new UUID(0, 0);
    UUID end = Orders.ABOVE_ALL;

    private OrderFilter() {
        states = Phase.ALL.stream()
                .flatMap(it -> Stream.of(new State(it, false), new State(it, true)))
                .filter(it -> !(it.isFulfilled() && it.phase().status().isOpen()))
                .toList();
    }

    private OrderFilter(OrderFilter other) {
        states = other.states;
        users = other.users;
        reference = other.reference;
        totals = other.totals;
        candidates = other.candidates;
        rest = other.rest;
        first = other.first;
        end = other.end;
    }

    /** @param owner empty for a caller that may see all orders */
    public static OrderFilter ownedBy(Optional<UUID> owner) {
        return owner.map(it -> ALL.ofUsers(List.of(it))).orElse(ALL);
    }

    public OrderFilter ofUsers(Collection<UUID> wanted) {
        return with(it -> it.users = common(users, wanted));
    }

    public OrderFilter withTotals(Collection<Money> wanted) {
        return with(it -> it.totals = common(totals, wanted));
    }

    public OrderFilter withReference(String wanted) {
        return reference == null ? with(it -> it.reference = wanted) : inStates(it -> wanted.equals(reference));
    }

    public OrderFilter withStatus(OrderStatus status) {
        return withStatuses(it -> it == status);
    }

    public OrderFilter withStatuses(Predicate<OrderStatus> isWanted) {
        return inStates(it -> isWanted.test(it.phase().status()));
    }

    /** Selects the cancelled orders that have one of these values. */
    public OrderFilter withOutstanding(Outstanding... wanted) {
        return inStates(
                it -> Stream.of(wanted).anyMatch(one -> one == it.phase().outstanding()));
    }

    /** Selects the orders that are in progress, or cancelled and not settled. */
    public OrderFilter unsettled() {
        return inStates(it -> !it.phase().isSettled());
    }

    public OrderFilter fulfilled(boolean isFulfilled) {
        return inStates(it -> it.isFulfilled() == isFulfilled);
    }

    /**
     * Selects a range of ids, which is a period, because an id begins with the time at which its order was placed.
     *
     * @param lowest null for no limit
     * @param above the lowest id after the range; null for no limit
     */
    public OrderFilter between(@Nullable UUID lowest, @Nullable UUID above) {
        return with(it -> {
            it.first = lowest != null && isBefore(first, lowest) ? lowest : first;
            it.end = above != null && isBefore(above, end) ? above : end;
        });
    }

    /** Selects among a few orders that an index finds. A list reads all of them, and no others. */
    public OrderFilter among(Condition few) {
        return with(it -> it.candidates = candidates == null ? few : candidates.and(few));
    }

    /** Adds a condition that no index serves. A list reads the orders that fail it, too. */
    public OrderFilter where(String sql) {
        return with(it -> it.rest = rest.and(Condition.of(sql)));
    }

    /** Returns the whole filter as one condition, for a query that needs no order. */
    public Condition condition() {
        var all = Condition.of(
                        states.stream()
                                .map(it -> String.valueOf(it.number()))
                                .collect(Collectors.joining(",", STATE + " = any('{", "}') and id >= ? and id < ?")),
                        first,
                        end)
                .and(rest);
        all = users == null ? all : all.and(Condition.of("user_id = any(?)", Sql.ids(users)));
        all = reference == null ? all : all.and(Condition.of("reference = ?", reference));
        all = totals == null ? all : all.and(hasTotal(totals));
        return candidates == null ? all : all.and(candidates);
    }

    static Condition hasTotal(List<Money> totals) {
        return Condition.of(
                "currency || total_minor = any(?)",
                Sql.array("text", totals, it -> it.getCurrencyUnit().getCode() + it.getAmountMinorLong()));
    }

    private OrderFilter inStates(Predicate<State> isWanted) {
        return with(it -> it.states = states.stream().filter(isWanted).toList());
    }

    private OrderFilter with(Consumer<OrderFilter> change) {
        var copy = new OrderFilter(this);
        change.accept(copy);
        return copy;
    }

    private static <T> List<T> common(@Nullable List<T> allowed, Collection<T> wanted) {
        return wanted.stream()
                .distinct()
                .filter(it -> allowed == null || allowed.contains(it))
                .toList();
    }

    /** As PostgreSQL compares ids. {@link UUID#compareTo} reads them as signed numbers. */
    private static boolean isBefore(UUID one, UUID other) {
        return one.toString().compareTo(other.toString()) < 0;
    }
}
