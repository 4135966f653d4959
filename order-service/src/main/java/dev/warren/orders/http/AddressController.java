package dev.warren.orders.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.Address;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.orders.customers.DeliveryAddresses;
import dev.warren.orders.placing.AddressRequest;
import dev.warren.orders.saga.Amendments;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Put;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and corrects the delivery address of an order. It is personal data, so no other response contains it. */
@Controller("/orders")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class AddressController {

    private static final Logger log = LoggerFactory.getLogger(AddressController.class);

    private final Commands<OrderInput, Order> commands;
    private final Orders orders;
    private final DeliveryAddresses addresses;
    private final OrderViews views;
    private final Clock clock;

    AddressController(
            Commands<OrderInput, Order> commands,
            Orders orders,
            DeliveryAddresses addresses,
            OrderViews views,
            Clock clock) {
        this.commands = commands;
        this.orders = orders;
        this.addresses = addresses;
        this.views = views;
        this.clock = clock;
    }

    /**
     * Returns the delivery address of an order. The warehouse's role gets only that of a confirmed order.
     *
     * <p>The response is 503 while user-service, which stores the addresses, is unavailable. If a restore has lost the
     * address, the response is 410 as after an erasure, and the address can be entered again.
     */
    @Get("/{id}/address")
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.WAREHOUSE})
    @ApiResponse(responseCode = "200", description = "The current address.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "404", description = "There is no such order, or it has no address.")
    @ApiResponse(responseCode = "410", description = "The address has been erased with its customer.")
    HttpResponse<Address> deliveryAddress(String id, Caller caller) throws SQLException {
        Order order = find(id, caller);
        if (order.addressId() == null) {
            throw ProblemException.notFound("address of order", id);
        }
        Address address = current(order)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.GONE, "ADDRESS_ERASED", "The address of order " + id + " has been erased"));
        return HttpResponse.ok(address).header(HttpHeaders.CACHE_CONTROL, "no-store");
    }

    /**
     * Replaces the delivery address of an order, or adds one, until the first shipment. The country must stay the
     * order's {@code deliveryCountry}, so an order with {@code ZZ} cannot get one. Repeating the request has no further
     * effect.
     *
     * <p>A change publishes {@code order.address-changed.v1}, raises the order's {@code version} and sends no email.
     */
    @Put("/{id}/address")
    @ApiResponse(responseCode = "202", description = "The order has this address.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order has a shipment or no country, or is fulfilled or cancelled.")
    CompletionStage<HttpResponse<OrderView>> changeDeliveryAddress(
            String id, Caller caller, @Body @Valid AddressRequest request) throws SQLException {
        Order order = find(id, caller);
        Address address = request.toAddress();
        // A dry run with a new ID, so that a refused request stores no personal data.
        var anyChange = new ChangeAddress(order.id(), UUID.randomUUID());
        if (Amendments.decide(order, anyChange, clock.instant()) instanceof Contradiction<Order, Void> refusal) {
            if (order.status() == OrderStatus.CANCELLED || !current(order).equals(Optional.of(address))) {
                String sentence = refusal.reason().replaceFirst(Codes.CONFLICT + ": ", "");
                throw new ProblemException(HttpStatus.CONFLICT, Codes.CONFLICT, sentence);
            }
            return CompletableFuture.completedFuture(accepted(order, caller));
        }
        requireSameCountry(order, address);
        UUID addressId = addresses
                .store(order.purchase().userId(), address)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.INVALID_VALUE,
                        "The customer of order " + id + " is erased or unknown, so no address can be stored"));
        return commands.submit(new ChangeAddress(order.id(), addressId)).thenApply(changed -> {
            if (caller.isStaff()) {
                log.info("Staff action by {}: an address change for order {}", caller.name(), order.id());
            }
            return accepted(Objects.requireNonNull(changed), caller);
        });
    }

    private HttpResponse<OrderView> accepted(Order order, Caller caller) {
        return HttpResponse.accepted().body(views.withoutHold(order, caller));
    }

    /** The order's tax and shipping costs were calculated for its country. */
    static void requireSameCountry(Order order, Address address) {
        String country = order.purchase().placed().deliveryCountry();
        if (country.equals(OrderPlaced.UNKNOWN_COUNTRY)) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    Codes.CONFLICT,
                    ("order %s was placed without a country, so it cannot get an address. Place a new order with"
                                    + " deliveryAddress or deliveryCountry")
                            .formatted(order.id()));
        }
        if (!country.equals(address.country())) {
            throw ProblemException.invalid(
                    "country",
                    address.country(),
                    "must stay %s but was %s. To deliver to another country, cancel the order and place a new one"
                            .formatted(country, address.country()));
        }
    }

    private Optional<Address> current(Order order) {
        return Optional.ofNullable(order.addressId())
                .flatMap(it -> addresses.find(order.purchase().userId(), it));
    }

    private Order find(String id, Caller caller) throws SQLException {
        return orders.find(new OrderId(Ids.parse("id", id)), caller.only())
                .filter(it -> !caller.isWarehouse() || it.status() == OrderStatus.CONFIRMED)
                .orElseThrow(() -> ProblemException.notFound("order", id));
    }
}
