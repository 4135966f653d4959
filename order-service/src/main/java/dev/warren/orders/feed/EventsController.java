package dev.warren.orders.feed;

import dev.warren.edge.feed.Feed;
import dev.warren.edge.feed.Selection;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import io.micronaut.core.io.buffer.ReadBufferFactory;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Header;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.body.ByteBody;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/** What happens, as it happens. */
@Controller("/events")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
final class EventsController {

    private static final int MAX_RECENT = 1_000;

    private final Feed feed;

    EventsController(Feed feed) {
        this.feed = feed;
    }

    /**
     * Streams the events of all services as server-sent events. Personal data is omitted. The {@code event} field is
     * the event type, and {@code data} is the CloudEvent in structured JSON. Customers receive only the shop's own
     * events about them. A client that reconnects with {@code Last-Event-ID} receives the events it missed. The feed also
     * sends the control events {@code reset}, {@code closing} and {@code live}, which have no id, and
     * {@code position}. After {@code reset}, it continues with the oldest event in the journal. The server closes the
     * connection after {@code edge.feed.lifetime}, when the token expires, or if the client is too slow. An event must
     * match all filters.
     *
     * @param types a comma-separated list of at most 50 event types: {@code order.placed.v2} for one version,
     *     {@code order.placed} for all versions, or a wildcard such as {@code order.*}, which does not include
     *     {@code order-approval.*}. An entry that can match no new event is refused
     * @param subject only events whose subject is this id
     * @param order only events that belong to the order with this id
     * @param recent how many of the latest events to send first, 0 to 1,000. They come from the memory of the
     *     instance. If it is not 0, the control event {@code live} follows them. Ignored with
     *     {@code Last-Event-ID}
     * @param lastEventId the id of the last event that the client received
     * @param positions whether to send the control event {@code position}, whose id is a place to resume from, at the
     *     start and as each heartbeat. With false, the id comes in a message without data, which some clients ignore
     */
    @Get(produces = MediaType.TEXT_EVENT_STREAM, headRoute = false)
    @ApiResponse(
            responseCode = "200",
            description = "The event stream. It stays open until either side closes it or the token expires.",
            content = @Content(mediaType = MediaType.TEXT_EVENT_STREAM, schema = @Schema(type = "string")))
    CompletionStage<HttpResponse<ByteBody>> events(
            ServerHttpRequest<?> http,
            @Nullable @QueryValue String types,
            @Nullable @QueryValue String subject,
            @Nullable @QueryValue String order,
            @QueryValue(defaultValue = "0") @Schema(minimum = "0", maximum = "1000") int recent,
            @Parameter(name = "Last-Event-ID") @Nullable @Header("Last-Event-ID") String lastEventId,
            @QueryValue(defaultValue = "true") boolean positions,
            Caller caller) {
        if (recent < 0 || recent > MAX_RECENT) {
            throw ProblemException.invalid(
                    "recent", recent, "must be 0 to %s but was %s".formatted(MAX_RECENT, recent));
        }
        return feed.open(caller, selection(types, subject, order, caller), lastEventId, recent, positions)
                .thenApply(blocks -> answer(http, blocks));
    }

    static Selection selection(
            @Nullable String types, @Nullable String subject, @Nullable String order, Caller caller) {
        return new Selection(
                Selection.types(types),
                Optional.ofNullable(subject).map(it -> Ids.parse("subject", it)),
                Optional.ofNullable(order).map(it -> Ids.parse("order", it)),
                caller.only());
    }

    /** The server would copy a large event whole for every client, even for one that reads nothing. */
    private static Flux<byte[]> split(byte[] blocks) {
        int size = Feed.CHUNK_BYTES;
        return blocks.length <= size
                ? Flux.just(blocks)
                : Flux.range(0, Math.ceilDiv(blocks.length, size))
                        .map(i -> Arrays.copyOfRange(blocks, i * size, Math.min(blocks.length, (i + 1) * size)));
    }

    private static HttpResponse<ByteBody> answer(ServerHttpRequest<?> http, Flux<byte[]> blocks) {
        var buffers = ReadBufferFactory.getJdkFactory();
        ByteBody body = http.byteBodyFactory()
                .adapt(blocks.concatMap(EventsController::split, 0).map(buffers::adapt), OptionalLong.empty());
        return HttpResponse.ok(body)
                .contentType(MediaType.TEXT_EVENT_STREAM_TYPE)
                // Proxies that collect answers before they pass them on are asked not to.
                .header("X-Accel-Buffering", "no");
    }
}
