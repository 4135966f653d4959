package dev.warren.users.http;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.UnavailableException;
import dev.warren.users.storage.AddressBook;
import dev.warren.users.storage.Notes;
import dev.warren.users.storage.Users;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Exports a customer's data from all services of the shop. */
@Controller("/users/{id}/export")
@Secured({Roles.CUSTOMER, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class ExportController {

    /** Well below a gateway's timeout, which would return 504 instead. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** An export is built in memory, and a few of the largest at once would exhaust the heap. */
    private final Semaphore turn = new Semaphore(1, true);

    private final Users users;
    private final AddressBook addresses;
    private final Notes notes;
    private final RemoteLists lists;

    ExportController(Users users, AddressBook addresses, Notes notes, RemoteLists lists) {
        this.users = users;
        this.addresses = addresses;
        this.notes = notes;
        this.lists = lists;
    }

    /**
     * Returns the shop's data about a customer. If a service is unavailable, the response is 503 and never a part.
     *
     * <p>An instance builds one export at a time. Another request waits for up to 5 seconds, and then gets 503.
     */
    @Get
    @ApiResponse(responseCode = "200", description = "The customer's data.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "One of the lists exceeds 8 MB. Read the lists in pages instead.")
    @ApiResponse(responseCode = "410", description = "The user was erased.")
    HttpResponse<CustomerData> exportUser(HttpRequest<?> http, String id, Caller caller)
            throws SQLException, InterruptedException {
        UUID user = Ids.parse("id", id);
        requireUser(user, caller);
        if (!turn.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new UnavailableException("other exports are running", Duration.ofSeconds(2), null);
        }
        try {
            CustomerData data = collect(user, caller, http.getHeaders().get(HttpHeaders.AUTHORIZATION));
            return HttpResponse.ok(data).header(HttpHeaders.CACHE_CONTROL, "no-store");
        } finally {
            turn.release();
        }
    }

    private CustomerData collect(UUID user, Caller caller, @Nullable String token) throws SQLException {
        RemoteLists.requireWithinLimit(addresses.lengthOf(user), "GET /orders/{id}/address of each order");
        List<String> orders = lists.read("order-service", "/orders", user, token);
        List<String> payments = lists.read("payment-service", "/payments", user, token);
        List<String> notifications = lists.read("notification-service", "/notifications", user, token);
        List<String> ownAddresses = addresses.jsonOf(user);
        var ownNotes = caller.isOperator() ? notes.page(user, Optional.empty(), Integer.MAX_VALUE) : null;
        // The user is read again, because an erasure in the meantime would have emptied some of the lists.
        return new CustomerData(
                requireUser(user, caller), raw(ownAddresses), ownNotes, raw(orders), raw(payments), raw(notifications));
    }

    /** A customer gets 404 for every other user. */
    private UserView requireUser(UUID id, Caller caller) throws SQLException {
        return UserView.of(users.find(id)
                .filter(user -> caller.mayActFor(id))
                .orElseThrow(() -> ProblemException.notFound("user", id)));
    }

    private static List<Object> raw(List<String> json) {
        return json.stream().<Object>map(RawValue::new).toList();
    }
}
