package dev.warren.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.TestClient.Answer;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Compares the security requirements of an OpenAPI document with the callers that a secured service admits. For tests. */
public final class DocumentedAccess {

    private static final String NO_TOKEN = "no token";

    private final TestClient client;
    private final Set<String> routes;

    /** @param routes of the service's router; the document's other operations belong to other services */
    public DocumentedAccess(URI service, Set<String> routes) {
        this.client = new TestClient(service);
        this.routes = routes;
    }

    /**
     * Calls each operation of the service with every role, and returns one line for each difference.
     *
     * @param document the OpenAPI document as maps and lists
     */
    public List<String> violations(Object document) {
        var violations = new ArrayList<String>();
        JsonNode paths = new ObjectMapper().valueToTree(document).get("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                if (isServed(method + " " + path.getKey())) {
                    Set<String> documented = documented(operation.getValue().path("security"));
                    Set<String> admitted = admitted(method, path.getKey());
                    if (!documented.equals(admitted)) {
                        violations.add("%s %s is documented for %s but admits %s"
                                .formatted(method, path.getKey(), documented, admitted));
                    }
                }
            }
        }
        return violations;
    }

    private boolean isServed(String operation) {
        return routes.stream().anyMatch(route -> operation.matches(route.replaceAll("\\{[^}]*}", "[^/]+")));
    }

    private static Set<String> documented(JsonNode security) {
        return security.isArray() && security.isEmpty()
                ? Set.of(NO_TOKEN)
                : security.valueStream()
                        .map(requirement -> requirement.at("/bearer/0").asText())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> admitted(String method, String path) {
        if (admits(method, path, "Forwarded", "for=10.1.0.1")) {
            return Set.of(NO_TOKEN);
        }
        var tokens = Map.of(
                "customer", TestTokens.customer(UUID.randomUUID().toString()),
                "warren-support", TestTokens.support(),
                "warren-listener", TestTokens.listener(),
                "warren-reader", TestTokens.reader(),
                "warren-registrant", TestTokens.registrant(),
                "operator", TestTokens.operator());
        return tokens.entrySet().stream()
                .filter(token -> admits(method, path, "Authorization", "Bearer " + token.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The unknown parameter is refused after the security check, so an admitted request changes nothing. */
    private boolean admits(String method, String path, String... headers) {
        String target = path.replaceAll("\\{[^}]*}", UUID.randomUUID().toString()) + "?unknown=1";
        Answer answer =
                method.equals("GET") ? client.begin(target, headers) : client.send(method, target, "{}", headers);
        return answer.status() != 401 && answer.status() != 403;
    }
}
