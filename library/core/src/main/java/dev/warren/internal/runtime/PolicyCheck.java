package dev.warren.internal.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.runtime.QueueSettings.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Finds the policies and queue arguments that lose messages. It works out which policy wins, because the
 * broker shows that only for queues that exist, and some versions only with a delay.
 */
final class PolicyCheck {
    static final String SUBJECT = "the broker's policies";

    private static final int LOW_DELIVERY_LIMIT = 1_000;
    private static final String EXEMPT = "Remove that value, or exempt the service's queues from the policy";

    private record Problem(String code, String text) {}

    private final Map<Problem, List<String>> queuesByProblem = new LinkedHashMap<>();
    private final Duration handlerTimeout;
    private final boolean isVersion3;

    private PolicyCheck(Deployment deployment, String version) {
        Duration usual = deployment.handlerSettings().timeout();
        handlerTimeout = deployment.handlers().stream()
                .map(it -> Objects.requireNonNullElse(it.timeout(), usual))
                .max(Duration::compareTo)
                .orElse(usual);
        isVersion3 = version.startsWith("3.");
    }

    static void run(Deployment deployment, ManagementApi api, Findings findings)
            throws IOException, InterruptedException {
        var topology = Topology.of(deployment);
        JsonNode policies = api.get(api.inVhost("policies"));
        JsonNode operatorPolicies = api.get(api.inVhost("operator-policies"));
        JsonNode overview = api.get("overview?columns=rabbitmq_version");
        var check =
                new PolicyCheck(deployment, overview.path("rabbitmq_version").asText());
        var queues = new TreeSet<>(topology.queues());
        queues.addAll(deployment.service().routes().queues());
        queues.removeIf(deployment.service().routes()::isTemporary);
        for (String queue : queues) {
            JsonNode expected = topology.arguments(queue);
            String type = expected.path("x-queue-type").asText("classic");
            if (!type.equals("stream")) {
                JsonNode found =
                        api.find(api.inVhost("queues") + "/" + ManagementApi.encoded(queue) + "?disable_stats=true");
                var settings = new QueueSettings(
                        queue,
                        found.isMissingNode() ? expected : found.path("arguments"),
                        found.path("type").asText(type));
                settings.apply("policy", policies);
                settings.apply("operator policy", operatorPolicies);
                for (Problem problem : check.problems(settings, expected)) {
                    check.queuesByProblem
                            .computeIfAbsent(problem, it -> new ArrayList<>())
                            .add(queue);
                }
            }
        }
        check.queuesByProblem.forEach(
                (problem, names) -> findings.add(problem.code(), problem.text().replace("QUEUES", names.toString())));
    }

    private List<Problem> problems(QueueSettings queue, JsonNode expected) {
        var problems = new ArrayList<Problem>();
        queue.lowest("expires")
                .ifPresent(it -> problems.add(
                        loss("QUEUE_EXPIRY", it, "deletes a queue and its messages after that many ms without use")));
        if (!expected.has("x-message-ttl")) {
            queue.lowest("message-ttl")
                    .ifPresent(it -> problems.add(loss("MESSAGE_TTL", it, "drops messages after that many ms")));
        }
        // Requests are meant to be dropped.
        if (!expected.has("x-max-length") && dropsHead(queue)) {
            for (String key : List.of("max-length", "max-length-bytes")) {
                queue.lowest(key)
                        .ifPresent(it -> problems.add(new Problem(
                                "LENGTH_LIMIT",
                                ("the queues QUEUES have %s, so the broker drops their oldest messages."
                                                + " Set overflow = reject-publish, or remove the limit")
                                        .formatted(it))));
            }
        }
        if (queue.isQuorum()) {
            deliveryLimit(queue, problems);
            queue.lowest("consumer-timeout")
                    .filter(it -> it.value().asLong() <= handlerTimeout.toMillis())
                    .ifPresent(it -> problems.add(new Problem(
                            "CONSUMER_TIMEOUT",
                            ("the queues QUEUES have %s, but a handler may run for %s ms, so the broker can take a"
                                            + " message back while it is handled. Raise the consumer timeout")
                                    .formatted(it, handlerTimeout.toMillis()))));
        }
        return problems;
    }

    private static boolean dropsHead(QueueSettings queue) {
        var overflow = queue.all("overflow");
        // Quorum queues do not support reject-publish-dlx, and fall back to drop-head.
        String rejects = queue.isQuorum() ? "reject-publish" : "reject-publish(-dlx)?";
        return overflow.isEmpty()
                || overflow.stream().anyMatch(it -> !it.value().asText().matches(rejects));
    }

    private void deliveryLimit(QueueSettings queue, List<Problem> problems) {
        var limits = queue.all("delivery-limit");
        if (limits.isEmpty() && !isVersion3) {
            problems.add(new Problem(
                    "DELIVERY_LIMIT",
                    "the queues QUEUES have RabbitMQ's default delivery limit, so the broker drops a message after 20"
                            + " redeliveries. Set delivery-limit = 1000000000 in the policy that applies to them"));
        }
        // A negative limit means none since RabbitMQ 4.0.
        limits.stream()
                .filter(it -> it.value().asLong() < LOW_DELIVERY_LIMIT
                        && (isVersion3 || it.value().asLong() >= 0))
                .forEach(
                        it -> problems.add(loss("DELIVERY_LIMIT", it, "drops a message after that many redeliveries")));
    }

    private static Problem loss(String code, Value value, String effect) {
        return new Problem(code, "the queues QUEUES have %s, so the broker %s. %s".formatted(value, effect, EXEMPT));
    }
}
