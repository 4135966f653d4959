package dev.warren.micronaut;

import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.ForeignMessage;
import dev.warren.messaging.encoding.ForwardingCodec;
import dev.warren.messaging.encoding.MessageBody;
import dev.warren.messaging.encoding.MisnamedFieldException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the messages of existing queues and exchanges as Micronaut RabbitMQ would. What Warren's default mapper has
 * written, such as the data of sagas and the messages of released versions, is still read with that mapper.
 *
 * @param forOwnEvents whether the application's mapper also writes the events for Warren's exchanges
 * @param naming a mapper with the application's global naming strategy, if it has one
 */
record ApplicationCodec(
        CheckedCodec own,
        ApplicationMapper application,
        boolean forOwnEvents,
        @Nullable CheckedCodec naming) implements ForwardingCodec {

    /** Format 8 had no {@code warren.json}, so an application that sets it has chosen to change its JSON. */
    @Override
    public CheckedCodec asInFormat8() {
        return forOwnEvents ? this : own;
    }

    @Override
    public List<String> disputedFields(Type event) {
        return application.disputedFields(event, own);
    }

    @Override
    public void requireFrameworkContent(Class<?> event) {
        application.requireContent(event);
    }

    @Override
    public boolean usesFramework(Type event, boolean isPlain) {
        return (isPlain || forOwnEvents) && application.reads(event);
    }

    @Override
    public boolean usesSerde() {
        return application.isSerde();
    }

    @Override
    public Optional<byte[]> writeWithFramework(Object event, boolean isPlain) throws IOException {
        return isPlain || forOwnEvents ? application.write(event) : Optional.empty();
    }

    @Override
    public Object read(ForeignMessage message, Type type) throws IOException {
        byte[] json = message.body();
        if (message.hasDefaultJson() || isUnmarkedEventOfWarren(message)) {
            return own.read(json, type);
        }
        Optional<Object> event = application.read(json, type);
        if (event.isEmpty() && message.mapper() == MessageBody.Mapper.SERDE) {
            throw new IOException("Micronaut Serde has written it, and Warren's mapper may read other values."
                    + " Annotate the class and the classes of its fields with @Serdeable");
        }
        if (event.isPresent() && hasSkippedFields(json, event.get(), type)) {
            throw new IOException(
                    "its fields do not follow the application's property-naming-strategy, and would stay"
                            + " empty. Give the class the publisher's naming, or set warren.json=default to use Warren's mapper");
        }
        return event.isPresent() ? event.get() : own.read(json, type);
    }

    /** An existing queue may be bound to one of Warren's exchanges. */
    private static boolean isUnmarkedEventOfWarren(ForeignMessage message) {
        return message.mapper() == MessageBody.Mapper.UNMARKED
                && message.properties().getAppId() != null
                && Headers.of(message.properties()).containsKey("cloudEvents:dataschema");
    }

    /**
     * An application may have a naming strategy for its HTTP API, which the publishers of its queues do not follow. A
     * class that has its own naming does not follow it either, as its JSON shows.
     */
    private boolean hasSkippedFields(byte[] json, Object event, Type type) throws IOException {
        return ignoresNaming(json, type)
                && application
                        .write(event)
                        .filter(it -> !ignoresNaming(it, type))
                        .isPresent();
    }

    private boolean ignoresNaming(byte[] json, Type type) {
        if (naming == null) {
            return false;
        }
        try {
            var unused = naming.read(json, type);
            return false;
        } catch (IOException e) {
            return e instanceof MisnamedFieldException;
        }
    }
}
