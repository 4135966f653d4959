package dev.warren.orders.http;

import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.Address;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.orders.customers.DeliveryAddresses;
import dev.warren.orders.placing.AddressChange;
import dev.warren.orders.saga.Changes;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderStatus;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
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
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads and corrects the delivery address of an order. It is personal data, so no other response contains it. */
@Controller("/orders")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class AddressController {

    private final ChangeRequests requests;
    private final DeliveryAddresses addresses;

    AddressController(ChangeRequests requests, DeliveryAddresses addresses) {
        this.requests = requests;
        this.addresses = addresses;
    }

    /**
     * Returns the delivery address of an order. The warehouse's role gets only that of an order to ship.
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
        Order order = requests.find(id, caller);
        if (caller.isWarehouse() && (order.status() != OrderStatus.CONFIRMED || order.fulfilledAt() != null)) {
            throw ProblemException.notFound("order to ship", id);
        }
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
     * effect. A customer cannot change the region or the postal code of an order that the shop's backend placed,
     * because its tax may depend on them.
     *
     * <p>A change publishes {@code order.address-changed.v1}, raises the order's {@code version} and sends no email.
     */
    @Put("/{id}/address")
    @UnlessChanged
    @ApiResponse(responseCode = "202", description = "The order has this address.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The order has another version (`ORDER_CHANGED`), a shipment or no country, or is fulfilled"
                    + " or cancelled.")
    CompletionStage<HttpResponse<OrderView>> changeDeliveryAddress(
            HttpRequest<?> http, String id, Caller caller, @Body @Valid AddressChange request) throws SQLException {
        Order order = requests.find(id, caller);
        Address address = request.toAddress();
        var submission = ChangeRequests.submission(http, null, request.expectedVersion(), caller);
        // A dry run with a new ID, so that a refused request stores no personal data.
        var anyChange = new ChangeAddress(order.id(), UUID.randomUUID(), submission);
        if (Changes.decide(order, anyChange, order.progress().updatedAt())
                instanceof Contradiction<Order, Void> refusal) {
            if (order.status() == OrderStatus.CANCELLED || !current(order).equals(Optional.of(address))) {
                throw ChangeRequests.problem(refusal.reason());
            }
            return CompletableFuture.completedFuture(requests.accepted(order, caller));
        }
        requireSameCountry(order, address);
        if (!caller.isStaff() && !order.purchase().byCustomer()) {
            Optional<Address> current = current(order);
            requireUnchanged("region", current.map(Address::region), address.region());
            requireUnchanged("postalCode", current.map(Address::postalCode), address.postalCode());
        }
        UUID addressId = addresses
                .store(order.purchase().userId(), address)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        Codes.INVALID_VALUE,
                        "The customer of order " + id + " is erased or unknown, so no address can be stored"));
        return requests.submit(new ChangeAddress(order.id(), addressId, submission), caller, "an address change");
    }

    /** Only the backend can calculate a tax, and one that was zero may not be zero elsewhere. */
    private static void requireUnchanged(String field, Optional<String> stored, @Nullable String sent) {
        if (!stored.equals(Optional.ofNullable(sent))) {
            throw new ProblemException(
                            HttpStatus.FORBIDDEN,
                            "FORBIDDEN",
                            field + " must stay as the shop has it, because the order's tax may depend on it. Ask the"
                                    + " shop's support to change it")
                    .at(field, null);
        }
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
}
