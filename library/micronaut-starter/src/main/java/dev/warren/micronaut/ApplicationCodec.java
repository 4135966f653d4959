package dev.warren.micronaut;

import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.ForwardingCodec;
import dev.warren.internal.codec.JsonFields;
import dev.warren.internal.codec.MessageBody;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/**
 * Converts the messages of existing queues and exchanges as Micronaut RabbitMQ would. What Warren's default mapper has
 * written, such as the data of sagas and the messages of released versions, is still read with that mapper.
 *
 * @param isChosen whether {@code warren.json} is set
 * @param forOwnEvents whether the application's mapper also writes the events for Warren's exchanges
 */
record ApplicationCodec(CheckedCodec own, ApplicationMapper application, boolean isChosen, boolean forOwnEvents)
        implements ForwardingCodec {

    @Override
    public List<String> disputedFields(Type event, boolean isPublished) {
        return isChosen ? List.of() : application.disputedFields(event, isPublished, own);
    }

    @Override
    public void requireFrameworkContent(Class<?> event, boolean isPlain) {
        application.requireContent(event, isPlain);
    }

    @Override
    public JsonFields frameworkFields(Class<?> type) {
        return application.writtenFields(type);
    }

    @Override
    public boolean frameworkWritesZeros() {
        return application.writesZeros();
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
        return event.isPresent() ? event.get() : own.read(json, type);
    }

    /** An existing queue may be bound to one of Warren's exchanges. */
    private static boolean isUnmarkedEventOfWarren(ForeignMessage message) {
        return message.mapper() == MessageBody.Mapper.UNMARKED
                && message.properties().getAppId() != null
                && Headers.of(message.properties()).containsKey("cloudEvents:dataschema");
    }
}
