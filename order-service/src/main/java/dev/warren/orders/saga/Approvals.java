package dev.warren.orders.saga;

import dev.warren.edge.support.Ranges;
import dev.warren.events.ApprovalEvent;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The approval of orders before their payment, under {@code orders}.
 *
 * @param approvals the services that must approve each order, separated by commas. An order keeps the list with which
 *     it began to wait, and ignores other answers. If it is set, subscribers to {@code order.*} also receive the
 *     request, which {@code ShopEvents.read} accepts and {@code Catalogue.read} rejects
 * @param approvalDeadline how long an order waits for its approvers before it is cancelled, 1 ms to 24 h. Pausing an
 *     approver does not extend it, but a broker outage can
 */
@ConfigurationProperties("orders")
public record Approvals(
        @Nullable String approvals,
        @Bindable(defaultValue = "5m") Duration approvalDeadline) {

    public static final Approvals NONE = new Approvals(null, Duration.ofMinutes(5));

    public Approvals {
        if (!names(approvals).stream().allMatch(name -> name.matches(ApprovalEvent.NAME))) {
            throw new IllegalArgumentException(("orders.approvals must be service names separated by commas, such as"
                            + " stock,fraud, but was \"%s\". A name has 1 to 40 characters from a-z, 0-9 and -, and"
                            + " starts with a letter")
                    .formatted(approvals));
        }
        Ranges.require("orders.approval-deadline", approvalDeadline, Duration.ofMillis(1), Duration.ofHours(24));
    }

    /** Returns the sorted names, which are empty if orders need no approval. */
    public List<String> approvers() {
        return names(approvals);
    }

    /** Micronaut's conversion to a list would drop empty names, and so accept "," as no approvers. */
    private static List<String> names(@Nullable String setting) {
        return setting == null || setting.isBlank()
                ? List.of()
                : Stream.of(setting.split(",", -1))
                        .map(String::strip)
                        .distinct()
                        .sorted()
                        .toList();
    }
}
