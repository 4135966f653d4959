package dev.warren.local.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.warren.local.errors.LocalException;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The stand-in on 127.0.0.1: the API under {@code /v1}, a page on which people play customer and bank, the {@code /books}, and
 * whether the {@code /webhooks} are delivered. Thread-safe.
 *
 * <pre>{@code
 * try (var stripe = new StripeStandIn()) {
 *     var service = surroundings.startService(stripe.settings());
 *     stripe.webhooks().to(service.uri().resolve("/webhooks/stripe"));
 * }
 * }</pre>
 */
public final class StripeStandIn implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    static {
        // Otherwise each answer waits 40 ms between its head and its body.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());
    private final Webhooks webhooks = new Webhooks(timer);
    private final HttpServer http;
    private final StripeBooks books;
    private final StripeGate gate;
    private volatile Function<String, StripeGate.Luck> luck = request -> StripeGate.Luck.NONE;

    /** On a free port, with empty books. */
    public StripeStandIn() {
        this(0, InstantSource.system(), List.of(), event -> {});
    }

    /** The same at another time. */
    public StripeStandIn(InstantSource clock) {
        this(0, clock, List.of(), event -> {});
    }

    private StripeStandIn(int port, InstantSource clock, List<ObjectNode> earlier, Consumer<JsonNode> keeper) {
        try {
            http = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 1024);
        } catch (IOException e) {
            throw new LocalException(
                    "STRIPE_NOT_STARTED",
                    "the fake Stripe server could not listen on port " + port + ": " + e.getMessage(),
                    e);
        }
        books = new StripeBooks(clock, uri().toString(), keeper.andThen(webhooks::send));
        earlier.forEach(books::remember);
        gate = new StripeGate(books, clock);
        timer.scheduleWithFixedDelay(gate::catchUp, 1, 1, TimeUnit.SECONDS);
        http.setExecutor(Thread::startVirtualThread);
        http.createContext("/v1/", this::api);
        http.createContext("/books", it -> send(it, 200, JSON.writeValueAsString(books.lines())));
        http.createContext(
                "/webhooks", it -> send(it, 200, JSON.writeValueAsString(Map.of("idle", webhooks.isIdle()))));
        http.createContext("/stripe.js", StripeStandIn::script);
        http.createContext("/", this::page);
        http.start();
    }

    /** As a process of its own: port, where webhooks go, and the file in which its books outlive it. */
    public static void main(String[] arguments) throws IOException {
        var file = new PrintStream(new FileOutputStream(arguments[2], true), true, StandardCharsets.UTF_8);
        var earlier = JSON.readerFor(ObjectNode.class)
                .<ObjectNode>readValues(new File(arguments[2]))
                .readAll();
        new StripeStandIn(Integer.parseInt(arguments[0]), InstantSource.system(), earlier, file::println)
                .webhooks.to(URI.create(arguments[1]));
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }

    public StripeBooks books() {
        return books;
    }

    public Webhooks webhooks() {
        return webhooks;
    }

    /** @param ofRequest by method and path, such as {@code POST /v1/refunds} */
    public void luck(Function<String, StripeGate.Luck> ofRequest) {
        luck = ofRequest;
    }

    /** Forgets each 500 that is stored for the key of a refund, for a test that cannot wait the day that Stripe takes. */
    public void expireFailedRefunds() {
        gate.expireFailedRefunds();
    }

    /** What the services are told, to use it. */
    public Map<String, String> settings() {
        return settings(uri());
    }

    private static Map<String, String> settings(URI uri) {
        return Map.of(
                "payments.provider",
                "stripe",
                "payments.stripe.url",
                uri.toString(),
                "payments.stripe.key",
                StripeGate.KEY,
                "payments.stripe.webhook-secret",
                Webhooks.SECRET,
                "payments.stripe.return-url",
                uri + "/",
                "payments.stripe.requests-per-second",
                "10000");
    }

    /** The same as variables, for one that answers there. */
    public static Map<String, String> environment(URI uri) {
        return settings(uri).entrySet().stream()
                .collect(Collectors.toMap(
                        it -> it.getKey().replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), Map.Entry::getValue));
    }

    private void api(HttpExchange exchange) throws IOException {
        Reply reply = gate.answer(
                exchange.getRequestURI(),
                exchange.getRequestHeaders()::getFirst,
                form(exchange),
                luck.apply(exchange.getRequestMethod() + " "
                        + exchange.getRequestURI().getPath()));
        if (reply.status() == 0) {
            throw new IOException("Simulated connection failure");
        }
        exchange.getResponseHeaders().putAll(reply.headers());
        send(exchange, reply.status(), reply.body());
    }

    /** It shows only words and numbers of its own. */
    private void page(HttpExchange exchange) throws IOException {
        String only = StripeGate.fields(exchange.getRequestURI().getRawQuery()).get("id");
        String returnUrl = only == null ? "" : books.returnUrlOf(only);
        Map<String, String> verdicts = StripeGate.fields(form(exchange));
        verdicts.forEach((verdict, id) -> books.decide(id, verdict.equals("succeed")));
        if (!verdicts.isEmpty() && !returnUrl.isEmpty() && !returnUrl.equals(uri() + "/")) {
            exchange.getResponseHeaders().set("Location", returnUrl);
            send(exchange, 303, "Returning to the shop");
            return;
        }
        String rows = books.undecided().stream()
                .filter(it -> only == null || only.equals(it.path("id").asText()))
                .map(it ->
                        "<p>%1$s %2$s is %3$s <button name=succeed value=%2$s>Succeed</button> <button name=fail value=%2$s>Fail</button>"
                                .formatted(
                                        it.path("object").asText(),
                                        it.path("id").asText(),
                                        it.path("status").asText()))
                .collect(Collectors.joining());
        exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
        send(
                exchange,
                200,
                "<!doctype html><html lang=en><meta name=viewport content=width=device-width>"
                        + "<title>Fake Stripe</title><h1>Act as the customer or the bank</h1><form method=post>"
                        + (rows.isEmpty() ? "No payments or refunds are pending." : rows) + "</form>");
    }

    /** A fake of the parts of Stripe.js that a checkout with the Payment Element uses. */
    private static void script(HttpExchange exchange) throws IOException {
        try (var script = Objects.requireNonNull(StripeStandIn.class.getResourceAsStream("stripe.js"))) {
            exchange.getResponseHeaders().set("Content-Type", "text/javascript; charset=utf-8");
            send(exchange, 200, new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static @Nullable String form(HttpExchange exchange) throws IOException {
        return exchange.getRequestMethod().equals("POST")
                ? new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                : null;
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        http.stop(0);
        timer.shutdownNow();
    }
}
