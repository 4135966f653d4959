package com.example.stock;

import com.example.stock.Articles.Article;
import com.example.stock.Reservations.Reservation;
import com.example.stock.Reservations.State;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.annotation.Status;
import io.micronaut.http.exceptions.HttpStatusException;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.transaction.annotation.Transactional;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Anyone can read the articles. The other routes are for operators. */
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
@Transactional
class Routes {

    private static final String LOWEST_ID = "00000000-0000-0000-0000-000000000000";

    record Count(@Nullable Long onHand, @Nullable Boolean tracked) {}

    record Delivery(int quantity) {}

    record Correction(@Nullable State state) {}

    private final Articles articles;
    private final Reservations reservations;
    private final Operators operators;

    Routes(Articles articles, Reservations reservations, Operators operators) {
        this.articles = articles;
        this.reservations = reservations;
        this.operators = operators;
    }

    @Get("/articles")
    public List<Article> articles(@QueryValue Optional<String> after) throws SQLException {
        return articles.list(checked(after.orElse("")));
    }

    @Get("/articles/{sku}")
    public Optional<Article> article(String sku) throws SQLException {
        return articles.find(checked(sku));
    }

    @Put("/articles/{sku}")
    public Article set(HttpRequest<?> request, String sku, @Body Count count) throws SQLException {
        operators.require(request);
        boolean tracked = !Boolean.FALSE.equals(count.tracked());
        if (count.onHand() == null ? tracked : count.onHand() < 0) {
            throw new HttpStatusException(HttpStatus.BAD_REQUEST, "onHand must be 0 or more but was " + count.onHand());
        }
        return articles.set(checked(sku), count.onHand(), tracked);
    }

    @Post("/articles/{sku}/deliveries")
    public Article deliver(HttpRequest<?> request, String sku, @Body Delivery delivery) throws SQLException {
        operators.require(request);
        String key = request.getHeaders().findFirst("Idempotency-Key").orElse("");
        if (!key.matches("[ -~]{1,128}") || delivery.quantity() < 1) {
            throw new HttpStatusException(
                    HttpStatus.BAD_REQUEST,
                    ("A delivery needs an Idempotency-Key of 1 to 128 ASCII"
                                    + " characters and a quantity of 1 or more, but had \"%.200s\" and %s")
                            .formatted(key, delivery.quantity()));
        }
        List<Article> article = articles.lock(List.of(checked(sku)));
        if (article.isEmpty()) {
            throw new HttpStatusException(HttpStatus.NOT_FOUND, "There is no article " + sku + ". Create it with PUT");
        }
        if (!article.getFirst().tracked()) {
            throw new HttpStatusException(
                    HttpStatus.CONFLICT, "The article " + sku + " is not tracked. Set its onHand with PUT first");
        }
        long recorded = articles.deliver(sku, key, delivery.quantity());
        if (recorded != delivery.quantity()) {
            throw new HttpStatusException(
                    HttpStatus.UNPROCESSABLE_ENTITY,
                    "This key has already added " + recorded + " units. Use a new key");
        }
        return articles.find(sku).orElseThrow();
    }

    /** No order can have such a SKU, and PostgreSQL cannot store every control character. */
    private static String checked(String sku) {
        if (sku.codePointCount(0, sku.length()) > 64 || sku.chars().anyMatch(Character::isISOControl)) {
            throw new HttpStatusException(
                    HttpStatus.BAD_REQUEST, "A SKU must have at most 64 characters, and no control character");
        }
        return sku;
    }

    @Get("/reservations")
    public List<UUID> reservations(
            HttpRequest<?> request, @QueryValue State state, @QueryValue(defaultValue = LOWEST_ID) UUID after)
            throws SQLException {
        operators.require(request);
        return reservations.list(state, after);
    }

    /** Decides about held units, or repairs a reservation after a restore of the shop. */
    @Put("/reservations/{orderId}")
    @Status(HttpStatus.NO_CONTENT)
    public void correct(HttpRequest<?> request, UUID orderId, @Body Correction correction) throws SQLException {
        operators.require(request);
        State to = correction.state();
        Reservation order = reservations.lock(orderId);
        if (!order.answered()) {
            throw new HttpStatusException(HttpStatus.NOT_FOUND, "No approval was requested for the order " + orderId);
        }
        if (order.state() == State.SHIPPED && to != State.SHIPPED) {
            throw new HttpStatusException(
                    HttpStatus.CONFLICT, "The order " + orderId + " is shipped. Record a return in the shop instead");
        }
        if (to == State.RELEASED) {
            reservations.cancel(order, to);
        } else if (to == State.RESERVED || to == State.SHIPPED) {
            reservations.move(order, to);
        } else {
            throw new HttpStatusException(
                    HttpStatus.BAD_REQUEST, "state must be RELEASED, RESERVED or SHIPPED but was " + to);
        }
    }
}
