package dev.warren.orders.storage;

import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An order's status, and for a cancelled order what is outstanding.
 *
 * @param position its index in the array of the SQL function {@code order_state}. The frequent phases come last,
 *     because a read of an index can continue into the phases before the one that it is for
 */
record Phase(int position, OrderStatus status, @Nullable Outstanding outstanding) {

    /** The indexes of existing shops contain these positions, so they never change. */
    private static final List<Phase> STORED = List.of(
            new Phase(1, OrderStatus.PLACED, null),
            new Phase(2, OrderStatus.CREDIT_RESERVED, null),
            new Phase(3, OrderStatus.CANCELLED, Outstanding.RELEASE_AND_REFUND),
            new Phase(4, OrderStatus.CANCELLED, Outstanding.RELEASE),
            new Phase(5, OrderStatus.CANCELLED, Outstanding.REFUND),
            new Phase(6, OrderStatus.CANCELLED, Outstanding.NOTHING),
            new Phase(7, OrderStatus.CONFIRMED, null));

    /** Further statuses get the positions 0, -1 and so on, in their declared order, so that no index is rebuilt. */
    static final List<Phase> ALL = withFurtherStatuses();

    private static List<Phase> withFurtherStatuses() {
        var all = new ArrayList<Phase>(STORED);
        for (OrderStatus status : OrderStatus.values()) {
            if (all.stream().noneMatch(it -> it.status() == status)) {
                all.addFirst(new Phase(all.getFirst().position() - 1, status, null));
            }
        }
        return List.copyOf(all);
    }

    boolean isSettled() {
        return status == OrderStatus.CONFIRMED || outstanding == Outstanding.NOTHING;
    }
}
