package dev.warren.local;

import dev.warren.local.TestClient.Answer;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks a secured service for every operation it has, as everybody: without a token, with bad ones, as the owner, as another customer, as
 * an operator; about what is the owner's, another's, and nobody's. For tests.
 */
public final class AccessMatrix {

    private static final int MOST_LET_THROUGH = 1_000;
    private static final String ABSENT = "019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071";

    /** Two customers, and what each of them has. For users it is the user. */
    public record Owners(String user, String thing, String otherUser, String otherThing) {}

    /**
     * @param query of its path, if any
     * @param isOpen whether it asks for no token
     * @param isEndless whether only the beginning of its answer can be read
     * @param check asks it as those whom the rules about it tell apart
     */
    private record Operation(
            String route, String query, String body, boolean isOpen, boolean isEndless, Consumer<Operation> check) {}

    private final TestClient client;
    private final Owners owners;
    private final List<Operation> operations = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Set<String> forSupport = new HashSet<>();
    private final Set<String> forReaders = new HashSet<>();
    private int asked;

    /** Begins with what every edge has. */
    public AccessMatrix(URI service, Owners owners) {
        this.client = new TestClient(service);
        this.owners = owners;
        for (String route : List.of("/health", "/health/{selector}")) {
            open("GET " + route);
        }
        for (String route : List.of(
                "GET /info",
                "GET /prometheus",
                "GET /loggers",
                "GET /loggers/{name}",
                "POST /loggers/{name}",
                "GET /services",
                "GET /services/{name}",
                "GET /traces/{traceId}",
                "GET /page/api/console/{+path}",
                "POST /page/api/console/{+path}",
                "GET /dead-letters",
                "GET /dead-letters/forecast",
                "GET /dead-letters/{id}",
                "PUT /dead-letters/{id}",
                "DELETE /dead-letters/{id}",
                "POST /dead-letters/{id}/redrive",
                "POST /dead-letters/redrive",
                "GET /dead-letters/redrives/{id}")) {
            operators(route, "{}");
        }
    }

    /** @param path with its query, if any */
    private AccessMatrix add(String path, String body, Consumer<Operation> check) {
        String[] parts = path.split("(?=\\?)", 2);
        operations.add(new Operation(parts[0], parts.length == 1 ? "" : parts[1], body, false, false, check));
        return this;
    }

    /** An operation for everybody, token or not. */
    public AccessMatrix open(String route) {
        operations.add(new Operation(route, "", "{}", true, false, it -> {
            allowed(it, "no token", null);
            allowed(it, "a customer", owner());
            allowed(it, "an operator", TestTokens.operator());
        }));
        return this;
    }

    /** Support may do the operation before, too, for everybody. All others are refused to it. */
    public AccessMatrix andSupport() {
        forSupport.add(operations.getLast().route());
        return this;
    }

    /** The read-only role may call the previous operation too, with its query. It is refused all others. */
    public AccessMatrix andReaders() {
        forReaders.add(operations.getLast().route() + operations.getLast().query());
        return this;
    }

    /** An operation for operators only. */
    public AccessMatrix operators(String route, String body) {
        return add(route, body, it -> {
            for (String thing : List.of(owners.thing(), owners.otherThing(), ABSENT)) {
                expect(403, it, thing, "a customer", owner());
            }
            allowed(it, "an operator", TestTokens.operator());
        });
    }

    /**
     * An operation that names a user, which a customer may do for itself and operators for everybody.
     *
     * @param body with USER where the user's id belongs
     */
    public AccessMatrix forOneself(String route, int status, String body) {
        return add(route, body, it -> {
            expect(403, it, owners.otherUser(), "another customer", owner());
            expect(403, it, ABSENT, "another customer", owner());
            expect(status, it, owners.user(), "the customer", owner());
            expect(status, it, owners.otherUser(), "an operator", TestTokens.operator());
        });
    }

    /** An operation on one thing, for its owner and for operators; to everybody else it is not there. */
    public AccessMatrix owners(String route, int status, String body) {
        return owned(route, status, body, owners.thing(), owners.otherThing());
    }

    /** As {@link #owners}, of an operation whose path has a user's id. */
    public AccessMatrix usersOwn(String route, int status, String body) {
        return owned(route, status, body, owners.user(), owners.otherUser());
    }

    /** Refusals first: what is allowed may change the thing. */
    private AccessMatrix owned(String route, int status, String body, String own, String others) {
        return add(route, body, it -> {
            var foreign = told(expect(404, it, others, "a customer who is not the owner", owner()), others);
            var absent = told(expect(404, it, ABSENT, "a customer", owner()), ABSENT);
            expect(404, it, own, "a customer who is not the owner", other());
            if (!foreign.equals(absent)) {
                violations.add(("%s reveals that another customer's resource exists:"
                                + " it returns %s for that resource but %s for a missing one")
                        .formatted(route, foreign, absent));
            }
            expect(404, it, ABSENT, "an operator", TestTokens.operator());
            expect(status, it, own, "its owner", owner());
            expect(status, it, others, "an operator", TestTokens.operator());
        });
    }

    /** A list that shows a customer's own things, and operators everybody's. */
    public AccessMatrix ownList(String route) {
        return add(route, "", it -> {
            lists(it, "a customer", owner(), true, false);
            lists(it, "another customer", other(), false, true);
            lists(it, "an operator", TestTokens.operator(), true, true);
        });
    }

    /** The same list, when it is asked about the owner's thing by a query: to others it is empty. */
    public AccessMatrix ownFilter(String path) {
        return add(path, "", it -> {
            lists(it, "its owner", owner(), true, false);
            lists(it, "another customer", other(), false, false);
            lists(it, "an operator", TestTokens.operator(), true, false);
        });
    }

    /** An answer without an end, for everybody with a token; what is in it is not looked at. */
    public AccessMatrix stream(String route) {
        operations.add(new Operation(route, "", "", false, true, it -> {
            expect(200, it, ABSENT, "a customer", owner());
            expect(200, it, ABSENT, "an operator", TestTokens.operator());
        }));
        return this;
    }

    /** An answer without an end for operators only. */
    public AccessMatrix operatorsStream(String route) {
        operations.add(new Operation(route, "", "", false, true, it -> {
            expect(403, it, ABSENT, "a customer", owner());
            expect(200, it, ABSENT, "an operator", TestTokens.operator());
        }));
        return this;
    }

    /** A WebSocket for everybody with a token, asked without the upgrade. */
    public AccessMatrix socket(String route) {
        return add(route, "", it -> allowed(it, "a customer", owner()));
    }

    /**
     * Asks everything.
     *
     * @param routes of the service's router, such as {@code GET /orders/{id}}: each must have a row here, and each row must be one
     * @return what was answered otherwise than the matrix says, one line each
     */
    public List<String> violations(Set<String> routes) {
        var rows = new HashSet<String>();
        operations.forEach(operation -> rows.add(operation.route()));
        var without = new TreeSet<>(routes);
        without.removeAll(rows);
        without.forEach(route -> violations.add(route + " has no row in the access matrix"));
        for (Operation operation : operations) {
            if (!routes.contains(operation.route())) {
                violations.add(operation.route() + " is not a route of the service");
                continue;
            }
            nobody(operation);
            if (operation.isOpen() || forSupport.contains(operation.route())) {
                allowed(operation, "support", TestTokens.support());
            } else {
                expect(403, operation, owners.thing(), "support", TestTokens.support());
            }
            if (forReaders.contains(operation.route() + operation.query())) {
                allowed(operation, "a reader", TestTokens.reader());
            } else {
                expect(403, operation, owners.thing(), "a reader", TestTokens.reader());
            }
            narrowly(operation, "GET /(orders/)?events.*", "a listener", TestTokens.listener());
            narrowly(
                    operation,
                    "GET /(services|registry).*",
                    "a registrant of another service",
                    TestTokens.registrant());
            operation.check().accept(operation);
        }
        hurried();
        return violations;
    }

    private void narrowly(Operation it, String routes, String who, String token) {
        if (it.route().matches(routes)) {
            allowed(it, who, token);
        } else {
            expect(403, it, owners.thing(), who, token);
        }
    }

    /** Somebody of whom nothing else is asked here. */
    private void hurried() {
        String token = TestTokens.customer(UUID.randomUUID().toString());
        var refused = Stream.generate(() -> client.get("/services", "Authorization", "Bearer " + token))
                .limit(MOST_LET_THROUGH)
                .filter(answer -> answer.status() == 429)
                .findFirst();
        if (refused.isEmpty()) {
            violations.add(
                    "a customer sent %s requests in a row without being rate limited".formatted(MOST_LET_THROUGH));
            return;
        }
        String told = "%s, Retry-After: %s"
                .formatted(
                        refused.get().json().path("code").asText(),
                        refused.get().header("Retry-After"));
        if (!told.matches("TOO_MANY_REQUESTS, Retry-After: [1-9]\\d*")) {
            violations.add("a rate-limited customer must get TOO_MANY_REQUESTS and Retry-After but got " + told);
        }
    }

    private void nobody(Operation it) {
        for (String thing : List.of(owners.thing(), owners.otherThing(), ABSENT)) {
            TestTokens.bad().forEach((what, token) -> expect(401, it, thing, "a token " + what, token));
            if (!it.isOpen()) {
                expect(401, it, thing, "no token", null);
            }
        }
    }

    private void lists(Operation it, String who, String token, boolean owners, boolean others) {
        String text = expect(200, it, ABSENT, who, token).text();
        if (text.contains(this.owners.thing()) != owners || text.contains(this.owners.otherThing()) != others) {
            violations.add(it.route() + " returns the wrong items for " + who + ": " + text);
        }
    }

    private String owner() {
        return TestTokens.customer(owners.user());
    }

    private String other() {
        return TestTokens.customer(owners.otherUser());
    }

    private Answer expect(int status, Operation it, String thing, String who, @Nullable String token) {
        var answer = ask(it, thing, token);
        if (answer.status() != status) {
            violations.add("%s with %s for %s: expected %s but was %s %s"
                    .formatted(it.route(), thing, who, status, answer.status(), answer.text()));
        }
        return answer;
    }

    private void allowed(Operation it, String who, @Nullable String token) {
        int status = ask(it, ABSENT, token).status();
        if (status == 401 || status == 403 || status >= 500 && status != 503) {
            violations.add("%s for %s: expected to be allowed but was %s".formatted(it.route(), who, status));
        }
    }

    /** Everything that an answer tells, but for the id that was asked for. */
    private static Map<String, String> told(Answer answer, String thing) {
        var told = new TreeMap<String, String>();
        answer.response().headers().map().forEach((name, values) -> told.put(name, String.join(",", values)));
        told.keySet().removeAll(Set.of("date", "x-request-id"));
        told.put("body", answer.text().replace(thing, "ID"));
        return told;
    }

    private Answer ask(Operation it, String thing, @Nullable String token) {
        String[] route = it.route().split(" ");
        String path = route[1].replaceAll("\\{[^}]*}", thing) + it.query();
        String body = route[0].equals("GET") ? "" : it.body().replace("USER", thing);
        // Strangers are counted by their address, and these are as many strangers as there are questions.
        String address = "for=10.0.%s.%s".formatted(asked / 250, 1 + asked++ % 250);
        String[] headers = token == null
                ? new String[] {"Forwarded", address}
                : new String[] {"Forwarded", address, "Authorization", "Bearer " + token};
        return it.isEndless() ? client.begin(path, headers) : client.send(route[0], path, body, headers);
    }
}
