package dev.warren.internal.codec;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What is known about the writer of the JSON that this thread is reading.
 *
 * @param isChecked whether the {@link ValueCheck} applies
 * @param sendsZeros whether the publisher writes every number, so that a missing one cannot mean 0
 * @param isSerde whether Micronaut Serde has written it, or has read it before it is checked
 * @param kotlinNames see {@link KotlinTypes#unwrittenNames}
 * @param isProtobuf whether it was sent as Protobuf, whose doubles do not keep the trailing zeros of a decimal
 */
public record MessageSource(
        boolean isChecked, boolean sendsZeros, boolean isSerde, Set<String> kotlinNames, boolean isProtobuf) {

    /** Earlier releases do not set this header, so it also tells their messages apart, wherever they have waited. */
    public static final String HEADER = "warren-zeros";

    private static final String SENT = "sent";
    private static final String KOTLIN_NAMES = "warren-kotlin-names";

    /** The data of a saga, or a message of an earlier release. Neither can be corrected by its publisher. */
    private static final MessageSource STORED = new MessageSource(false, false, false, Set.of());

    private static final ScopedValue<MessageSource> CURRENT = ScopedValue.newInstance();

    public MessageSource(boolean isChecked, boolean sendsZeros, boolean isSerde, Set<String> kotlinNames) {
        this(isChecked, sendsZeros, isSerde, kotlinNames, /* isProtobuf= */ false);
    }

    /** Returns the headers from which {@link #of} learns how a body was written. */
    public static Map<String, Object> describing(boolean sendsZeros, Set<String> kotlinNames) {
        String zeros = sendsZeros ? SENT : "omitted";
        return kotlinNames.isEmpty()
                ? Map.of(HEADER, zeros)
                : Map.of(HEADER, zeros, KOTLIN_NAMES, String.join(",", kotlinNames));
    }

    /** @param isPlain whether it has no envelope, in which case a foreign one got the header at its first delivery */
    public static MessageSource of(BasicProperties properties, boolean isPlain) {
        Object zeros = headers(properties).get(HEADER);
        Object names = headers(properties).get(KOTLIN_NAMES);
        return zeros == null && (isPlain || isEventOfWarren(properties))
                ? STORED
                : new MessageSource(
                        true,
                        SENT.equals(String.valueOf(zeros)),
                        MessageBody.Mapper.of(properties) == MessageBody.Mapper.SERDE,
                        names == null
                                ? Set.of()
                                : Set.copyOf(List.of(names.toString().split(","))),
                        String.valueOf(properties.getContentType()).contains("protobuf"));
    }

    /** Returns whether Warren has written this CloudEvent, as a publisher or from the data of a saga. */
    public static boolean isEventOfWarren(BasicProperties properties) {
        String source = String.valueOf(headers(properties).get("cloudEvents:source"));
        return source.startsWith("urn:saga:")
                || (source.equals("/" + properties.getAppId())
                        && headers(properties).containsKey("cloudEvents:dataschema"));
    }

    private static Map<String, Object> headers(BasicProperties properties) {
        return Objects.requireNonNullElse(properties.getHeaders(), Map.of());
    }

    public static MessageSource current() {
        return CURRENT.orElse(STORED);
    }

    /** Makes this the {@link #current} source while a message is read. */
    public <T> T during(Supplier<T> reading) {
        return ScopedValue.where(CURRENT, this).call(reading::get);
    }
}
