package dev.warren;

import static org.awaitility.Awaitility.await;

import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInstance;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The data and events of small sagas in tests, and a way to wait for their instances. */
final class Orders {

    record Order(String id, @Nullable String note) {}

    @Event("workshop.charge.v1")
    record Charge(String order, String saga) {}

    @Event("workshop.charged.v1")
    record Charged(String order, String note) {}

    @Event("workshop.declined.v1")
    record Declined(String order) {}

    @Event("workshop.refund.v1")
    record Refund(String order) {}

    @Event("workshop.refunded.v1")
    record Refunded(String order) {}

    static final Order ORDER = new Order("4711", null);
    static final Effect<Order> PAY = Effect.named("pay");
    static final Effect<Order> REPAY = Effect.named("repay");

    private Orders() {}

    static SagaDefinition<Order> saga(String name) {
        return SagaDefinition.of(name, Order.class, Order::id);
    }

    static WarrenBuilder service(Workshop workshop, SagaDefinition<?> saga) {
        return workshop.service().saga(saga).publishes(Charged.class, Declined.class, Refunded.class);
    }

    static <T> void start(Warren warren, SagaDefinition<T> saga, T data) throws SQLException {
        warren.transact(it -> warren.startSaga(it, saga, data));
    }

    static SagaInstance find(Warren warren, String saga, String key) throws SQLException {
        return warren.sagas().find(saga, key).orElseThrow();
    }

    /** @param position the status, and the step if there is one */
    static SagaInstance awaitPosition(Warren warren, String saga, String key, String position) {
        return await().until(
                        () -> warren.sagas().find(saga, key),
                        found -> found.map(it -> it.status() + (it.step() == null ? "" : " " + it.step()))
                                .equals(Optional.of(position)))
                .orElseThrow();
    }
}
