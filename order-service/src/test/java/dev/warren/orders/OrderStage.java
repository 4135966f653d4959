package dev.warren.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.OrderEvent.AddressChanged;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.Provider;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Stage;
import dev.warren.messaging.Commands;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.Purchase;
import dev.warren.orders.saga.Submission;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Repeats the commands of customers and staff that a flow implies, and lets its deadlines pass. */
final class OrderStage extends Stage {

    private static final String SERVICE = OrderService.DESCRIPTION.participant().name();

    private List<FlowEvent> own = List.of();

    OrderStage() {
        super(
                SERVICE,
                OrderService.DESCRIPTION.participant().consumes(),
                vhost -> Definitions.of(
                        vhost, List.of(OrderService.DESCRIPTION.participant()), ShopEvents.names(), Set.of()));
    }

    /** A command can overtake a reply that is already published. */
    @Override
    protected Flow arrange(Flow recorded) {
        own = recorded.publishedBy(SERVICE);
        Flow flow = recorded;
        for (int i = 0; i < own.size(); i++) {
            FlowEvent event = own.get(i);
            if (event.cause() == null) {
                flow = flow.delaying(consumedAfter(i), event);
            }
        }
        return flow;
    }

    /** Selects the replies that the service had not consumed when it published its event with this index. */
    private Predicate<FlowEvent> consumedAfter(int index) {
        boolean isCancelled = own.subList(0, index + 1).stream().anyMatch(OrderStage::isCancellation);
        return reply -> {
            if (!OrderService.DESCRIPTION.participant().consumes().contains(reply.type())) {
                return false;
            }
            int effect = own.stream().map(FlowEvent::cause).toList().indexOf(reply.id());
            if (effect >= 0) {
                return effect > index;
            }
            boolean endsRefund =
                    reply.isA("payment.refunded") || reply.isA("payment.charged-back") || reply.isA("payment.declined");
            return isCancelled && !(endsRefund && isResentWithoutPayment(index));
        };
    }

    /** While an order waits for its refund, a resend repeats both the cancellation and the payment request. */
    private boolean isResentWithoutPayment(int index) {
        return isCancellation(own.get(index))
                && own.subList(0, index).stream().anyMatch(OrderStage::isCancellation)
                && (index + 1 == own.size() || isCancellation(own.get(index + 1)));
    }

    /** Publishes each event in the version of the flow, and asks for approval if the flow does. */
    @Override
    protected Map<String, ?> configuration(Flow flow) {
        String older = own.stream()
                .flatMap(event -> ShopEvents.find(event.type()).stream())
                .filter(type -> !ShopEvents.newest(type).equals(type))
                .map(type -> type.name())
                .distinct()
                .collect(Collectors.joining(","));
        var settings = new HashMap<String, String>();
        if (!older.isEmpty()) {
            settings.put("messaging.versions", older);
        }
        approvalRequest().ifPresent(request -> settings.put("orders.approvals", decidingApprover(flow)));
        return settings;
    }

    private Optional<FlowEvent> approvalRequest() {
        return own.stream()
                .filter(event -> event.isA("order.approval-requested"))
                .findFirst();
    }

    /** No event lists the approvers. The one whose answer ended the wait is enough to cause the same events. */
    private String decidingApprover(Flow flow) {
        return flow.events().stream()
                .filter(event -> event.data().has("approver"))
                .filter(answer -> own.stream().anyMatch(event -> answer.id().equals(event.cause())))
                .map(answer -> answer.data().get("approver").asText())
                .findFirst()
                .orElse("silent-approver");
    }

    @Override
    protected void begin(FlowEvent event, Scene scene) {
        var order = new OrderId(UUID.fromString(scene.actual(event.subject())));
        int index = own.indexOf(event);
        boolean wasCancelled = own.subList(0, index).stream().anyMatch(OrderStage::isCancellation);
        if (index == 0) {
            submit(new OrderInput.PlaceOrder(purchase(event, scene)), scene);
        } else if (amendment(order, event, scene) instanceof OrderInput.Change command) {
            submit(command, scene);
        } else if (event.isA("order.fulfilled")) {
            if (!isFulfilledBy(own.get(index - 1))) {
                submit(new OrderInput.FulfillOrder(order, Submission.of(null, event.sequence() - 1)), scene);
            }
        } else if (isCancellation(event) && !wasCancelled) {
            cancel(order, event, scene);
        } else if (isCancellation(event) || !wasCancelled) {
            if (isResentWithoutPayment(index)) {
                // Waits until the service has consumed the end of the refund.
                scene.change("update orders set id = id where id = '%s' and outstanding = 'RELEASE'".formatted(order));
            }
            submit(new OrderInput.ResendRequest(order), scene);
        }
    }

    private static boolean isFulfilledBy(FlowEvent previous) {
        JsonNode articles = previous.data().at("/units/articles");
        return !articles.isEmpty() && articles.findValues("open").stream().allMatch(it -> it.asInt() == 0);
    }

    /** The first event lacks most details of the purchase, so they come from the first event that has them. */
    private Purchase purchase(FlowEvent first, Scene scene) {
        List<OrderLine> lines = firstWith("lines")
                .map(it -> ((OrderConfirmed) read(it)).lines())
                .orElse(null);
        UUID address = firstWith("addressId")
                .filter(it -> !it.isA("order.address-changed"))
                .map(it -> addressId(it, scene))
                .orElse(null);
        return new Purchase(placement(first, scene), null, text("reference"), lines, text("locale"), address);
    }

    private Optional<FlowEvent> firstWith(String field) {
        return own.stream().filter(it -> it.data().has(field)).findFirst();
    }

    private String text(String field) {
        return firstWith(field).map(it -> it.data().get(field).asText()).orElse(null);
    }

    private static UUID addressId(FlowEvent event, Scene scene) {
        return UUID.fromString(scene.actual(event.data().get("addressId").asText()));
    }

    /** Returns the command that causes this event, or null if no amendment does. */
    private static OrderInput.Change amendment(OrderId order, FlowEvent event, Scene scene) {
        long version = event.sequence() - 1;
        return switch (read(event)) {
            case AddressChanged it -> new OrderInput.ChangeAddress(order, addressId(event, scene));
            case ShipmentCorrected it -> new OrderInput.CorrectShipment(order, it.shipment(), it.tracking());
            case OrderShipped it ->
                new OrderInput.Ship(order, units(event), it.tracking(), Submission.of(event.id(), version));
            case ItemsReturned it -> {
                List<Boolean> kinds = it.items().stream()
                        .filter(item -> item.sku() != null)
                        .map(ReturnedUnits::shipped)
                        .distinct()
                        .toList();
                Boolean shipped = kinds.size() == 1 ? kinds.getFirst() : null;
                yield new OrderInput.ReturnItems(
                        order,
                        units(event),
                        it.restock(),
                        shipped,
                        it.refund(),
                        new ReturnTerms(Provider.SIMULATED, true, it.unassigned()),
                        Submission.of(event.id(), version));
            }
            default -> null;
        };
    }

    private static List<OrderInput.Units> units(FlowEvent event) {
        return event.data()
                .get("items")
                .valueStream()
                .map(it -> new OrderInput.Units(
                        it.get("line").asInt(), null, it.get("quantity").asInt()))
                .toList();
    }

    private static Object read(FlowEvent event) {
        return ShopEvents.read(event.type(), event.data().toString().getBytes(UTF_8));
    }

    private static Placement placement(FlowEvent placed, Scene scene) {
        ObjectNode data = placed.data().deepCopy();
        for (String id : List.of("orderId", "userId")) {
            data.put(id, scene.actual(data.get(id).asText()));
        }
        // Only a free order begins with another event, which has all fields of its placement.
        String type = placed.isA("order.placed") ? placed.type() : "order.free-confirmed.v1";
        return (Placement) ShopEvents.read(type, data.toString().getBytes(UTF_8));
    }

    private static void cancel(OrderId order, FlowEvent cancellation, Scene scene) {
        if (cancellation.reason().endsWith("_TIMEOUT")) {
            scene.change(
                    "update orders set deadline = now() - interval '1 hour' where id = '%s' and deadline is not null"
                            .formatted(order));
        } else if (cancellation.data().path("byStaff").asBoolean()) {
            submit(new OrderInput.CancelOrder(order, true, true, Submission.PLAIN), scene);
        } else {
            submit(new OrderInput.CancelOwnOrder(order, Duration.ofDays(1)), scene);
        }
    }

    /** The HTTP routes would need user-service for a free order, and a token for a customer's cancellation. */
    @SuppressWarnings("unchecked") // the service has one bean of this type
    private static void submit(OrderInput command, Scene scene) {
        ((Commands<OrderInput, ?>) scene.bean(Commands.class)).submit(command).join();
    }

    private static boolean isCancellation(FlowEvent event) {
        return event.isA("order.cancelled");
    }

    static Optional<FlowEvent> cancellation(Flow flow) {
        return flow.events().stream().filter(OrderStage::isCancellation).findFirst();
    }

    /** Returns whether an event is in the timeline of its order. */
    static boolean concerns(FlowEvent event) {
        return event.publisher().equals(SERVICE)
                || OrderService.DESCRIPTION.participant().consumes().contains(event.type());
    }
}
