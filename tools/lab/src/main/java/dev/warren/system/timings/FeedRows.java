package dev.warren.system.timings;

import static dev.warren.system.timings.RouteRows.AS_CUSTOMER;
import static dev.warren.system.timings.RouteRows.read;

import dev.warren.fixtures.EventSource;
import dev.warren.system.timings.Row.Stage;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The feeds and the live page. A feed is timed from its request until the wanted event has arrived. */
final class FeedRows {

    private static final String EVENTS = "500 events";
    private static final String CATCHING_UP = ", catching up";

    static final List<Row> ALL = List.of(
            read("GET /orders/events?limit={limit}").withLarge("a full page"),
            read("GET /orders/events?order={order}"),
            read("GET /orders/events" + AS_CUSTOMER),
            stream(
                            "GET /events?recent={events} until the live events",
                            inputs -> (count, it) -> it.type().equals("live"))
                    .withLarge(EVENTS),
            stream("GET /events from the oldest event" + CATCHING_UP, inputs -> (count, it) -> count >= wanted(inputs))
                    .withLarge(EVENTS),
            stream(
                    "GET /events" + AS_CUSTOMER + CATCHING_UP + " to their newest order",
                    inputs -> (count, it) -> it.data().contains(inputs.data.newestOrder)),
            new Row("WebSocket /events/socket" + CATCHING_UP, Stage.READ, EVENTS, inputs -> {
                URI feed = URI.create(inputs.fill(
                        "ws://" + inputs.client.base.getAuthority() + "/events/socket?lastEventId={position}"));
                return () -> readSocket(inputs, feed);
            }),
            stream("GET /registry?name=order-service until the first list", inputs -> (count, it) -> true)
                    .in(Stage.LAST),
            new Row("The live page with all its files", Stage.LAST, null, inputs -> () -> PageLoad.of(inputs.client)));

    private FeedRows() {}

    private static int wanted(Inputs inputs) {
        return inputs.bySize(1, 500);
    }

    /** @param isLast receives each event with the number of events so far, which leaves out the control events */
    private static Row stream(String name, Function<Inputs, BiPredicate<Integer, EventSource.Event>> isLast) {
        return new Row(name, Stage.READ, null, inputs -> {
            String token = RouteRows.token(name, inputs);
            URI feed =
                    inputs.client.request(inputs.fill(name), "", token).build().uri();
            String position = name.contains(CATCHING_UP) ? inputs.fill("{position}") : null;
            return () -> readStream(inputs.client, feed, token, position, isLast.apply(inputs));
        });
    }

    private static int readStream(
            ShopClient client,
            URI feed,
            String token,
            @Nullable String position,
            BiPredicate<Integer, EventSource.Event> isLast)
            throws ExecutionException, InterruptedException, TimeoutException {
        var size = new CompletableFuture<Integer>();
        var listener = new EventSource.Listener() {
            private int count;
            private int bytes;

            @Override
            public void event(EventSource.Event event) {
                count += event.type().contains(".") ? 1 : 0;
                bytes += event.data().length();
                if (isLast.test(count, event)) {
                    size.complete(bytes);
                }
            }

            @Override
            public void interrupted(String why) {
                size.completeExceptionally(new IllegalStateException("The feed ended early: " + why));
            }
        };
        try (var source =
                new EventSource(client.http, feed, it -> it.header("Authorization", "Bearer " + token), listener)) {
            var unused = source.open(position).ended().exceptionally(refusal -> {
                size.completeExceptionally(refusal);
                return null;
            });
            return size.get(ShopClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static int readSocket(Inputs inputs, URI feed)
            throws ExecutionException, InterruptedException, TimeoutException {
        var size = new CompletableFuture<Integer>();
        var listener = new WebSocket.Listener() {
            private final StringBuilder message = new StringBuilder();
            private int count;
            private int bytes;

            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isWhole) {
                message.append(part);
                if (isWhole) {
                    count += message.indexOf("\"specversion\"") < 0 ? 0 : 1;
                    bytes += message.length();
                    message.setLength(0);
                    if (count >= wanted(inputs)) {
                        size.complete(bytes);
                    }
                }
                socket.request(1);
                return null;
            }
        };
        WebSocket socket = inputs.client
                .http
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + inputs.client.operator)
                .connectTimeout(ShopClient.TIMEOUT)
                .buildAsync(feed, listener)
                .get();
        try {
            return size.get(ShopClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            socket.abort();
        }
    }
}
