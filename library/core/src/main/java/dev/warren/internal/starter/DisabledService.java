package dev.warren.internal.starter;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.WarrenBuilder;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.MessageBody;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Routes;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A service that is never started. It checks events and sagas as the running service would. Thread-safe. */
public final class DisabledService {

    private static final Logger log = LoggerFactory.getLogger(DisabledService.class);

    /** An event as its listeners receive it. */
    public record Received(String type, Object event) {}

    private final WarrenBuilder builder;
    private final FrameworkHooks hooks;
    private final Contract<Object> contract;
    private final Routes routes;

    /** Reports inconsistent listeners, as a real start would. The caller must not use the builder afterwards. */
    public DisabledService(WarrenBuilder builder) {
        log.warn("warren.enabled is false: events are recorded in memory, and none are sent or received. Unless this is"
                + " intended, set it to true");
        this.builder = builder;
        hooks = builder.unwrap(FrameworkHooks.class);
        hooks.checkEventClasses();
        contract = hooks.contract();
        routes = hooks.participant().routes();
    }

    /** Returns the contract as the application declared it. */
    public Contract<Object> contract() {
        return contract;
    }

    /**
     * Converts an event to JSON and back, which also applies upcasts.
     *
     * @throws IllegalArgumentException if the service neither publishes nor consumes the event
     */
    public synchronized Received transmit(Object event) {
        var unused = contract.subject(event);
        // Only a publisher can write an event. This builder is never started, so declaring one more has no effect.
        builder.publishes(event.getClass());
        String type = hooks.contract().type(event);
        if (routes.hasSource(type)) {
            // It must be written as its publisher would, for an existing exchange.
            builder.publishes(event.getClass(), to -> to.exchange(""));
        }
        var writer = hooks.contract();
        MessageBody body = writer.body(type, event);
        var properties = new BasicProperties.Builder().headers(body.headers()).build();
        var marked = ForeignMessage.ifMarked(properties, body.json());
        return MessageSource.of(properties, /* isPlain= */ false)
                .during(() -> new Received(type, writer.read(type, body.json(), marked)));
    }

    /** Returns whether the service publishes or consumes the event. */
    public boolean declares(Object event) {
        try {
            var unused = contract.subject(event);
            return true;
        } catch (IllegalArgumentException neitherPublishedNorConsumed) {
            return false;
        }
    }

    public boolean hasSaga(String name) {
        return hooks.hasSaga(name);
    }

    /** See {@link WarrenBuilder#checkSagas}. */
    public synchronized List<String> checkSagas(DataSource database) throws SQLException {
        return builder.database(database).checkSagas();
    }
}
