package dev.warren.local.stripe;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What stands before the books: the API key, idempotency keys, and bad luck. No network and no threads of its own; thread-safe. */
public final class StripeGate {
    /** The only one that it knows. */
    public static final String KEY = "rk_test_standin";

    private static final Duration KEYS_KEPT = Duration.ofHours(24);

    /** What befalls a request. */
    public enum Luck {
        NONE,
        /** 429, which is not stored. */
        TOO_MANY,
        UNREACHABLE,
        /** 500 with nothing done, and again for that key. */
        FAILS_BEFORE,
        /** 500 though it is done, and again for that key. */
        FAILS_AFTER,
        /** Done, and the connection is cut. */
        CUT,
        /** The connection is cut, and the key is answered 409 until {@link #catchUp} does it. */
        LATE,
        DECLINES,
        /** 403, as for a restricted key without the permission. */
        FORBIDDEN
    }

    /** @param reply null while it runs */
    private record Stored(
            String request, Instant at, @Nullable Reply reply) {}

    private final StripeBooks books;
    private final InstantSource clock;
    private final Map<String, Stored> keys = new HashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private final Set<String> troubled = new HashSet<>();

    public StripeGate(StripeBooks books, InstantSource clock) {
        this.books = books;
        this.clock = clock;
    }

    /**
     * @param headers by name; null for one that is absent
     * @param form the body of a POST; null for a GET
     */
    public synchronized Reply answer(
            URI uri, Function<String, @Nullable String> headers, @Nullable String form, Luck luck) {
        if (luck == Luck.UNREACHABLE) {
            return Reply.CUT;
        }
        if (!("Bearer " + KEY).equals(headers.apply("Authorization"))) {
            return Reply.error(401, "invalid_request_error", "api_key_invalid");
        }
        if (luck == Luck.FORBIDDEN) {
            return Reply.error(403, "invalid_request_error", "more_permissions_required");
        }
        if (luck == Luck.TOO_MANY) {
            return Reply.error(429, "invalid_request_error", "rate_limit");
        }
        var path = List.of(uri.getPath().substring("/v1/".length()).split("/"));
        if (form == null) {
            return books.read(path, fields(uri.getRawQuery()));
        }
        String key = Objects.requireNonNullElse(headers.apply("Idempotency-Key"), "none-" + keys.size());
        String request = path + form;
        Stored known = keys.get(key);
        if (known != null && clock.instant().isBefore(known.at().plus(KEYS_KEPT))) {
            return again(known, request);
        }
        Luck fate = luck == Luck.NONE ? ofMethod(path) : luck;
        Supplier<Reply> work = () -> {
            Reply done =
                    fate == Luck.FAILS_BEFORE ? Reply.BROKEN : books.write(path, fields(form), fate == Luck.DECLINES);
            Reply reply = fate == Luck.FAILS_AFTER ? Reply.BROKEN : done;
            keys.put(key, new Stored(request, clock.instant(), reply));
            return reply;
        };
        if (fate == Luck.LATE) {
            keys.put(key, new Stored(request, clock.instant(), null));
            late.add(work::get);
            return Reply.CUT;
        }
        Reply reply = work.get();
        return fate == Luck.CUT ? Reply.CUT : reply;
    }

    private static Reply again(Stored known, String request) {
        if (!known.request().equals(request)) {
            return Reply.error(400, "idempotency_error", "other_parameters");
        }
        return known.reply() == null
                ? Reply.error(409, "idempotency_error", "idempotency_key_in_use")
                : new Reply(known.reply().status(), known.reply().body(), true);
    }

    /** The simulated provider's bad cards are bad here, too, at their first confirmation. */
    private Luck ofMethod(List<String> path) {
        if (path.size() < 3 || !path.getLast().equals("confirm") || !troubled.add(path.get(1))) {
            return Luck.NONE;
        }
        return switch (books.methodOf(path.get(1))) {
            case "pm_card_flaky" -> Luck.FAILS_BEFORE;
            case "pm_card_lost_reply" -> Luck.FAILS_AFTER;
            case "pm_card_slow" -> Luck.LATE;
            default -> Luck.NONE;
        };
    }

    /** Forgets each 500 that is stored for the key of a refund, as Stripe does after a day. */
    synchronized void expireFailedRefunds() {
        keys.values().removeIf(it -> it.request().startsWith("[refunds]") && Reply.BROKEN.equals(it.reply()));
    }

    public synchronized boolean isLate() {
        return !late.isEmpty();
    }

    /** Carries out the requests that still run. */
    public synchronized void catchUp() {
        while (isLate()) {
            late.remove().run();
        }
    }

    static Map<String, String> fields(@Nullable String form) {
        return Stream.of(Objects.requireNonNullElse(form, "").split("&"))
                .map(it -> it.split("=", 2))
                .filter(it -> it.length == 2)
                .collect(Collectors.toMap(
                        it -> URLDecoder.decode(it[0], StandardCharsets.UTF_8),
                        it -> URLDecoder.decode(it[1], StandardCharsets.UTF_8),
                        (first, last) -> last));
    }
}
