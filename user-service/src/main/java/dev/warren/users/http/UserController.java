package dev.warren.users.http;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.caching.Conditional;
import dev.warren.edge.caching.IfMatch;
import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.caching.UnlessKnown;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.Commands;
import dev.warren.users.OpenOrders;
import dev.warren.users.Registering;
import dev.warren.users.Registering.Registered;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Profile;
import dev.warren.users.domain.User;
import dev.warren.users.domain.UserInput;
import dev.warren.users.domain.UserInput.ChangeCreditLimit;
import dev.warren.users.domain.UserInput.ChangeUser;
import dev.warren.users.domain.UserInput.EraseUser;
import dev.warren.users.domain.UserInput.RegisterUser;
import dev.warren.users.storage.Users;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import java.net.URI;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers, changes and erases users, and sets their credit limits. */
@Controller("/users")
@Secured({Roles.CUSTOMER, Roles.OPERATOR})
class UserController {

    private static final Logger log = LoggerFactory.getLogger(UserController.class);

    private final NoArgGenerator ids;
    private final Registering registering;
    private final Commands<UserInput, Account> commands;
    private final Users users;
    private final OpenOrders openOrders;

    UserController(
            NoArgGenerator ids,
            Registering registering,
            Commands<UserInput, Account> commands,
            Users users,
            OpenOrders openOrders) {
        this.ids = ids;
        this.registering = registering;
        this.commands = commands;
        this.users = users;
        this.openOrders = openOrders;
    }

    /**
     * Registers a user, with or without a credit limit. Requests from one caller with the same idempotency key register
     * at most one user.
     */
    @Post
    @Secured(Roles.OPERATOR)
    @Idempotent
    @ApiResponse(
            responseCode = "201",
            description = "The user is registered.",
            headers = {@Header(name = "Location"), @Header(name = "ETag"), @Header(name = "Idempotent-Replayed")},
            useReturnTypeSchema = true)
    CompletionStage<HttpResponse<UserView>> registerUser(
            HttpRequest<?> http, Caller caller, @Body @Valid NewUser body) {
        var id = new UserId(ids.generate());
        var profile = new Profile(body.name(), body.email());
        return registering
                .register(new RegisterUser(id, profile, body.creditLimit(), IdempotencyKeys.of(http, caller)))
                .thenApply(UserController::created);
    }

    private static HttpResponse<UserView> created(Registered registered) {
        User user = present(registered.account().user(), registered.account().userId());
        var answer = Conditional.tagged(
                HttpResponse.created(UserView.of(user), URI.create("/users/" + user.id())), user.version());
        return registered.isReplay() ? answer.header("Idempotent-Replayed", "true") : answer;
    }

    /**
     * Changes a user's name, email address or both. With {@code If-Match}, the change is applied only if the user still
     * has that version.
     */
    @Patch("/{id}")
    @UnlessChanged
    @ApiResponse(
            responseCode = "200",
            description = "The updated user.",
            headers = @Header(name = "ETag"),
            useReturnTypeSchema = true)
    @ApiResponse(responseCode = "410", description = "The user was erased.")
    CompletionStage<HttpResponse<UserView>> changeUser(
            HttpRequest<?> http, Caller caller, String id, @Body @Valid UserPatch patch) {
        return changed(patch.of(userId(id, caller), IfMatch.of(http)));
    }

    /**
     * Sets a user's credit limit. A limit below the reserved amount leaves existing reservations in place but allows no
     * new ones. Orders that were placed without a limit do not count against it.
     *
     * <p>A limit of zero allows only free orders. The currency can change only while nothing is reserved, and the user
     * has no limit or one of zero.
     */
    @Put("/{id}/credit-limit")
    @Secured(Roles.OPERATOR)
    @UnlessChanged
    @ApiResponse(
            responseCode = "200",
            description = "The updated user.",
            headers = @Header(name = "ETag"),
            useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "The limit is not in the currency of the user's credit.")
    @ApiResponse(responseCode = "410", description = "The user was erased.")
    CompletionStage<HttpResponse<UserView>> changeCreditLimit(
            HttpRequest<?> http, Caller caller, String id, @Body Money creditLimit) {
        if (creditLimit.isNegative()) {
            throw ProblemException.invalid(
                    "amount", creditLimit.getAmount(), "must not be negative but was " + creditLimit.getAmount());
        }
        return changed(new ChangeCreditLimit(userId(id, caller), creditLimit, IfMatch.of(http)));
    }

    /** Removes a user's credit limit. Existing reservations stay until their orders are paid or cancelled. */
    @Delete("/{id}/credit-limit")
    @Secured(Roles.OPERATOR)
    @Consumes(MediaType.ALL)
    @UnlessChanged
    @ApiResponse(
            responseCode = "200",
            description = "The updated user.",
            headers = @Header(name = "ETag"),
            useReturnTypeSchema = true)
    @ApiResponse(responseCode = "410", description = "The user was erased.")
    CompletionStage<HttpResponse<UserView>> removeCreditLimit(HttpRequest<?> http, Caller caller, String id) {
        return changed(new ChangeCreditLimit(userId(id, caller), null, IfMatch.of(http)));
    }

    /**
     * Erases a user's personal data in all services. The account remains without personal data. Repeating the request
     * has no further effect. It is refused while an order, a delivery, a refund or a dispute is open, and returns 503 if
     * that cannot be checked. Afterwards, the user and the addresses of their orders return 410, and their list of
     * orders returns 404. An order whose credit is not yet reserved is cancelled with UNKNOWN_USER. A new order with an
     * address or a total of zero returns 400.
     *
     * @param force for operators: erases the user although something is open. Open orders then continue without an
     *     address, and their notifications fail
     */
    @Delete("/{id}")
    @Consumes(MediaType.ALL)
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The data is erased in user-service. The other services erase their copies when they consume"
                    + " the event.")
    @ApiResponse(
            responseCode = "409",
            description = "The user has an open order, refund or dispute, or an order was placed or changed just now.")
    @ExecuteOn(TaskExecutors.BLOCKING)
    CompletionStage<HttpResponse<?>> eraseUser(
            HttpRequest<?> http, Caller caller, String id, @Nullable @QueryValue Boolean force) throws SQLException {
        UserId userId = userId(id, caller);
        IfMatch ifMatch = IfMatch.of(http);
        boolean isForced = Boolean.TRUE.equals(force);
        if (isForced && !caller.isOperator()) {
            throw new ProblemException(
                            HttpStatus.FORBIDDEN, "FORBIDDEN", "Only an operator can force an erasure. Omit force")
                    .at("force", true);
        }
        User user = present(users.find(userId.value()).orElse(null), userId);
        Set<OrderId> checkedOrders = null;
        if (!isForced && !user.isErased()) {
            ifMatch.require(user.version());
            // Read first, so that the check sees each of them. The credit step cancels an order after the erasure.
            checkedOrders = users.newestOrders(userId.value());
            openOrders.requireNone(userId, caller);
        }
        return commands.submit(new EraseUser(userId, ifMatch, checkedOrders)).thenApply(account -> {
            if (!present(account == null ? null : account.user(), userId).isErased()) {
                throw OpenOrders.changedMeanwhile(userId);
            }
            if (isForced && !user.isErased()) {
                log.info("Staff action by {}: a forced erasure of user {}", caller.name(), userId);
            }
            return HttpResponse.accepted();
        });
    }

    private CompletionStage<HttpResponse<UserView>> changed(ChangeUser command) {
        return commands.submit(command).thenApply(account -> {
            User user = present(account == null ? null : account.user(), command.userId());
            return Conditional.tagged(HttpResponse.ok(UserView.of(user)), user.version());
        });
    }

    /** Returns a user and the user's available credit. */
    @Get("/{id}")
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
    @UnlessKnown
    @ApiResponse(responseCode = "410", description = "The user was erased.")
    @ExecuteOn(TaskExecutors.BLOCKING)
    HttpResponse<UserView> user(HttpRequest<?> http, Caller caller, String id) throws SQLException {
        UserId userId = userId(id, caller);
        User user = present(users.find(userId.value()).orElse(null), userId);
        return Conditional.answer(http, user.version(), UserView.of(user));
    }

    /** A customer gets 404 for every other user. */
    private static UserId userId(String id, Caller caller) {
        var userId = new UserId(Ids.parse("id", id));
        if (!caller.mayActFor(userId.value())) {
            throw unknown(userId);
        }
        return userId;
    }

    private static ProblemException unknown(UserId id) {
        return ProblemException.notFound("user", id);
    }

    private static User present(@Nullable User user, UserId id) {
        if (user == null) {
            throw unknown(id);
        }
        return user;
    }

    /**
     * Lists the users that the caller may see.
     *
     * @param email only the users with this whole email address, whatever its case. Several users can share one
     */
    @Get
    @ExecuteOn(TaskExecutors.BLOCKING)
    Page<UserView> users(@Nullable @QueryValue String email, PageRequest page, Caller caller) throws SQLException {
        var rows = email == null
                ? users.page(caller.only(), page.after(), page.limit() + 1)
                : users.pageWithEmail(address(email), caller.only(), page.after(), page.limit() + 1);
        return Page.of(rows.stream().map(UserView::of).toList(), page, UserView::id);
    }

    /** The refusal omits the value, which is personal data. */
    private static String address(String email) {
        if (!email.matches("(?=.{3,320}$)[^\\p{Cc} ]+@[^\\p{Cc} ]+")) {
            throw ProblemException.invalid(
                    "email", null, "must be a whole email address without spaces. In a query, write + as %2B");
        }
        return email;
    }
}
