package dev.warren.system.commands;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.ProcessStatus;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.BrokerPart;
import dev.warren.system.launcher.Handover;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.Scale;
import dev.warren.system.launcher.StaleDescription;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.Service;
import dev.warren.system.text.ShellWord;
import dev.warren.system.topology.Listeners;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what runs. Changes nothing. */
@Command(
        name = "status",
        description = "Show the state and address of each component.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:all components are running and ready", "3:a component is not running or not ready"})
public final class Status extends WritingCommand {
    /** The Linux Standard Base's exit code for a service that is not running. */
    private static final int NOT_RUNNING = 3;

    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = "--json",
            description = "Print JSON. The output includes the password for the broker's management UI.")
    private boolean asJson;

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final State state = StateFile.of(home).read();
    private final ObjectNode status = JSON.createObjectNode();
    /** The status as text, without the password. */
    private final StringBuilder text = new StringBuilder();

    @Override
    public Integer call() {
        state.trustHere(home);
        List<String> missing = parts.missing(state);
        ArrayNode services = status.putArray("services");
        Map<String, String> registered = registered();
        boolean running = missing.isEmpty();
        for (Instance instance : Scale.of(state).instances()) {
            boolean isOutside = parts.services().isOutside(instance.service());
            if (isOutside && instance.number() > 1) {
                continue;
            }
            ObjectNode service = service(instance, isOutside, registered);
            services.add(service);
            running &= service.path("ready").asBoolean();
        }
        status.put("running", running);
        missing.stream()
                .map(name -> name.equals(StripePart.NAME) ? StripePart.NAME_IN_JSON : name)
                .forEach(status.putArray("missing")::add);
        infrastructure(missing);
        boolean hasListenerProblem = state.startedBroker() != null && !missing.contains("broker") && listeners();
        text.append(
                running
                        ? "All components are running."
                        : "Some components are not running or not ready. Run ./warren up to start the missing ones.");
        if (hasListenerProblem
                || services.valueStream().anyMatch(it -> !it.path("troubles").isEmpty())) {
            text.append(" Lines marked with ! report a problem. See docs/operations/runbooks.md.");
        }
        if (asJson) {
            out().println(status.toPrettyString());
        } else {
            out().println(state.startedBroker() == null ? "Warren is not running. Start it with ./warren up" : text);
        }
        return running ? 0 : NOT_RUNNING;
    }

    private void row(String name, String itsState, String detail) {
        text.append("  %-22s %-10s %s%n".formatted(name, itsState, detail));
    }

    /** Returns the registry of the first instance that responds; empty if none does. */
    private Map<String, String> registered() {
        return state.instances().stream()
                .filter(state::runs)
                .map(instance ->
                        parts.services().edge(state.run(instance).port(), state).known())
                .filter(known -> !known.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    private ObjectNode service(Instance instance, boolean isOutside, Map<String, String> registered) {
        boolean alive = state.runs(instance);
        Service service = instance.service();
        int port = state.started(instance)
                .map(State.ServiceRun::port)
                .orElse(state.ports().of(service));
        Edge edge = parts.services().edge(port, state);
        boolean ready = (alive || isOutside) && parts.services().isReady(instance.service(), port, state);
        String known = registered.getOrDefault(service.at(port), "GONE");
        boolean isOfEngine = service.described().isOfEngine();
        var detail = new StringBuilder(state.url(port))
                .append(known.equals("UP") || !isOfEngine ? "" : "  registry state: " + known);
        ObjectNode node = JSON.createObjectNode()
                .put("name", instance.label())
                .put("service", service.label())
                .put("url", state.url(port))
                .put("state", isOutside ? "OUTSIDE" : alive ? "UP" : "DOWN")
                .put("ready", ready)
                .put("registered", known);
        if (alive) {
            long pid = state.run(instance).process().pid();
            node.put("pid", pid);
            detail.append("  pid ").append(pid);
            ProcessStatus.number(pid, "VmRSS").ifPresent(kilobytes -> {
                node.put("residentBytes", kilobytes * 1024);
                detail.append(", %s MiB resident".formatted(kilobytes / 1024));
            });
            (isOfEngine ? heapBytes(edge) : OptionalLong.empty()).ifPresent(bytes -> {
                node.put("heapBytes", bytes);
                detail.append(", %s MiB heap".formatted(bytes / (1024 * 1024)));
            });
        }
        String debugger = alive ? state.run(instance).debugger() : null;
        if (debugger != null) {
            node.put("debugger", debugger);
            detail.append(", debugger at ").append(debugger);
        }
        if (isOutside) {
            var handover = new Handover(home, service);
            detail.append(handover.process(state.ports())
                    .map(it -> "  runs outside the launcher, %sas %s".formatted(ready ? "" : "not ready, ", it))
                    .orElse("  not started; run its main class with the VM option " + ShellWord.of(handover.option())));
        }
        row(instance.label(), alive && !ready ? "not ready" : node.path("state").asText(), detail.toString());
        ArrayNode troubles = node.putArray("troubles");
        for (String trouble : alive && isOfEngine ? edge.troubles() : List.<String>of()) {
            troubles.add(trouble);
            row("", "!", trouble);
        }
        new StaleDescription(home, service).advice().ifPresent(advice -> {
            node.put("staleDescription", advice);
            row("", "!", advice);
        });
        return node.put("log", home.log(instance.label()).toString());
    }

    private void infrastructure(List<String> missing) {
        if (state.startedBroker() != null) {
            State.Broker broker = state.broker();
            ObjectNode node =
                    status.putObject("broker").put("kind", broker.kind().name().toLowerCase(Locale.ROOT));
            String address = (state.tls() ? "amqps://" : "amqp://") + broker.host() + ":" + broker.port();
            broker(node, "broker", missing, address, broker.managementUrl())
                    .put("user", broker.managementUser())
                    .put("password", home.secret(BrokerPart.ADMIN_SECRET));
            ArrayNode peers = node.putArray("peers");
            for (State.Peer peer : broker.peers()) {
                ObjectNode other = peers.addObject().put("name", peer.label());
                broker(other, peer.label(), missing, "amqp://127.0.0.1:" + peer.port(), peer.managementUrl());
            }
        }
        if (state.startedDatabase() != null) {
            String database = missing.contains("database") ? "DOWN" : "UP";
            ObjectNode node = status.putObject("database").put("state", database);
            node.set("urls", JSON.valueToTree(state.database().urls()));
            row("database", database, state.database().urls().get("order-service") + " (one database per service)");
        }
        if (parts.stripe().isWanted()) {
            String url = parts.stripe().url().toString();
            String stripe = missing.contains(StripePart.NAME) ? "DOWN" : "UP";
            status.putObject("stripe").put("state", stripe).put("url", url);
            row(StripePart.NAME, stripe, url);
        }
        if (state.startedMail() != null) {
            String mail = missing.contains("mail sink") ? "DOWN" : "UP";
            String smtp = "127.0.0.1:" + state.mail().smtpPort();
            status.putObject("mail")
                    .put("state", mail)
                    .put("smtp", smtp)
                    .put("url", state.mail().url());
            row("mail sink", mail, state.mail().url() + "  SMTP " + smtp);
        }
    }

    /** Returns whether it reported a problem. That changes no exit code, because a listener is another team's. */
    private boolean listeners() {
        try {
            var running = Running.partlyIn(home);
            var deadLetters =
                    Listeners.deadLetters(running.admin(), state.broker().vhost());
            deadLetters.forEach((name, count) -> {
                status.withObjectProperty("listenerDeadLetters").put(name, count);
                row(
                        "listener " + name,
                        "!",
                        "%s dead letters. When its consumer works again, run ./warren listener redrive %s"
                                .formatted(count, name));
            });
            return !deadLetters.isEmpty();
        } catch (LocalException e) {
            row("listeners", "!", "their dead letters cannot be counted: " + e.getMessage());
            return true;
        }
    }

    /** Reports one node of the broker, and returns the JSON for its management API. */
    private ObjectNode broker(ObjectNode node, String name, List<String> missing, String address, String management) {
        String uri = address + "/" + state.broker().vhost();
        node.put("state", missing.contains(name) ? "DOWN" : "UP");
        node.putObject("amqp").put("uri", uri);
        row(name, node.path("state").asText(), uri + "  management " + management);
        return node.putObject("management").put("url", management);
    }

    /** Returns the heap in use, if the service exposes its metrics. */
    private static OptionalLong heapBytes(Edge edge) {
        try {
            return OptionalLong.of((long) edge.metric("jvm_memory_used_bytes\\{.*area=\"heap\".*"));
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
