package dev.warren.orders.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.events.Provider;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent.CreditReleased;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.OrderEvents;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.annotation.Status;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** Creates the dead letters of the guided tour, because a browser cannot publish to the broker. */
@Hidden
@Controller("/page/api/tour")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
class TourController {

    /** The version in which {@link #body} is written. */
    private static final String TYPE = "user.credit-released.v1";

    private static final int MAX_EVENTS = 100;
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);

    private final Orders orders;
    private final OrderEvents events;
    private final ServiceHost host;
    private final Provider provider;

    TourController(Orders orders, OrderEvents events, ServiceHost host, Provider provider) {
        this.orders = orders;
        this.events = events;
        this.host = host;
        this.provider = provider;
    }

    /**
     * Sends this service a copy of an order's credit release in which the amount is a number instead of a string. The
     * copy has its own id, because the redrive of a handled id is refused. A second release changes nothing in the order.
     */
    @Post("/malformed-message")
    @Consumes(MediaType.ALL)
    @Status(HttpStatus.NO_CONTENT)
    void publishMalformedCopy(@QueryValue String orderId) throws SQLException, InterruptedException {
        if (provider != Provider.SIMULATED) {
            throw refusal("the tour requires the simulated payment provider, but this shop uses " + provider);
        }
        var id = new OrderId(Ids.parse("orderId", orderId));
        Order order = orders.find(id, Optional.empty()).orElseThrow(() -> ProblemException.notFound("order", orderId));
        OrderEvents.Line release = events.of(id, Optional.empty(), MAX_EVENTS).stream()
                .filter(it -> ShopEvents.isA(it.event().type(), CreditReleased.class))
                .findFirst()
                .orElseThrow(
                        () -> refusal("the credit of order %s has not been released; cancel it first".formatted(id)));
        publish(properties(release), body(order));
    }

    private static ProblemException refusal(String detail) {
        return new ProblemException(HttpStatus.CONFLICT, "CONFLICT", detail);
    }

    private static BasicProperties properties(OrderEvents.Line release) {
        var event = release.event();
        String order = event.key().toString();
        String id = UUID.randomUUID().toString();
        return new BasicProperties.Builder()
                .messageId(id)
                .type(TYPE)
                .contentType(MediaType.APPLICATION_JSON)
                .correlationId(order)
                .deliveryMode(2)
                .headers(Map.of(
                        "cloudEvents:specversion",
                        "1.0",
                        "cloudEvents:id",
                        id,
                        "cloudEvents:source",
                        "/tour",
                        "cloudEvents:type",
                        TYPE,
                        "cloudEvents:subject",
                        order,
                        "cloudEvents:time",
                        event.handledAt().toString(),
                        "cloudEvents:correlationid",
                        order,
                        "cloudEvents:sequence",
                        Long.toString(event.sequence())))
                .build();
    }

    private static String body(Order order) {
        var total = order.purchase().total();
        return """
                {"orderId":"%s","userId":"%s","amount":{"amount":%s,"currency":"%s"}}""".formatted(
                order.id(), order.purchase().userId(), total.getAmount().toPlainString(), total.getCurrencyUnit());
    }

    private void publish(BasicProperties properties, String body) throws InterruptedException {
        try {
            host.sendToSelf(properties, body.getBytes(UTF_8), CONFIRM_TIMEOUT);
        } catch (IOException | TimeoutException e) {
            throw new UnavailableException("the broker did not accept the message", Duration.ofSeconds(2), e);
        }
    }
}
