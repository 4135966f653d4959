package dev.warren.internal.codec;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.encoding.Encoding;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The encodings beside JSON that this process has. None is loaded while everything is JSON. Thread-safe. */
public final class Encodings {

    public static final String JSON = "application/json";

    private Encodings() {}

    /** Empty of JSON, and of what is not known. Case, parameters and the old prefix {@code x-} do not count. */
    public static Optional<Encoding> of(@Nullable String contentType) {
        if (contentType == null || ContentTypes.isJson(contentType)) {
            return Optional.empty();
        }
        String plain = ContentTypes.mediaType(contentType).replace("/x-", "/");
        return Loaded.ALL.stream().filter(it -> it.mediaType().equals(plain)).findFirst();
    }

    /**
     * What {@code messaging.encoding} names; empty for {@code json}.
     *
     * @throws IllegalArgumentException if there is none of that name
     */
    public static Optional<Encoding> named(String name) {
        var found = of("application/" + name);
        if (found.isEmpty() && !name.equalsIgnoreCase("json")) {
            throw new IllegalArgumentException(
                    ("messaging.encoding must be %s but was %s. For another encoding, add its module as a "
                                    + "dependency, such as warren-protobuf")
                            .formatted(describe().replace("application/", ""), name));
        }
        return found;
    }

    /** Such as {@code application/json or application/cbor}. */
    public static String describe() {
        return Loaded.ALL.stream().map(Encoding::mediaType).collect(Collectors.joining(" or ", JSON + " or ", ""));
    }

    /** The body of an event as JSON, for who only looks at it; empty if it is JSON already or cannot be read. */
    public static Optional<byte[]> asJson(BasicProperties properties, byte[] body) {
        try {
            return of(properties.getContentType()).map(it -> it.toJson(type(properties), body));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Other SDKs name it in a header only. */
    private static String type(BasicProperties properties) {
        var headers = properties.getHeaders();
        return String.valueOf(
                properties.getType() != null || headers == null
                        ? properties.getType()
                        : headers.getOrDefault("cloudEvents:type", headers.get("cloudEvents_type")));
    }

    private static final class Loaded {

        static final List<Encoding> ALL = Stream.concat(
                        Stream.of(new Cbor()),
                        ServiceLoader.load(Encoding.class, Encoding.class.getClassLoader()).stream()
                                .map(ServiceLoader.Provider::get))
                .toList();
    }
}
