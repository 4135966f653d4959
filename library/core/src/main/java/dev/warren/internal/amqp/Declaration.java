package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.DeclareResult.Outcome;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares over AMQP the exchanges, queues and bindings of the {@link Definitions}, and changes nothing that exists.
 * A service runs without the names that all services share, so a broker user needs no permission for those. Thread-safe.
 */
public final class Declaration {

    private static final Logger log = LoggerFactory.getLogger(Declaration.class);

    /** The exchanges, queues and bindings of one feature. */
    private record Part(List<JsonNode> exchanges, List<JsonNode> queues, List<JsonNode> bindings) {
        Part() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private final Part own = new Part();
    private final Part journal = new Part();
    private final Part requests = new Part();
    private final Part registry = new Part();
    /** An earlier release may have bound the journal to these types. */
    private final List<String> excludedFromJournal;

    /** Why a shared part could not be declared. */
    private final Map<Part, String> refusals = new ConcurrentHashMap<>();
    /** False if an administrator maintains the bindings. */
    private volatile boolean mayBind;

    public Declaration(Participant participant, Contract<?> contract, boolean journal) {
        excludedFromJournal = participant.routes().publications().entrySet().stream()
                .filter(it ->
                        it.getValue().destination() == null && !it.getValue().journalled())
                .map(Map.Entry::getKey)
                .toList();
        divide(Definitions.tree("/", participant, contract, journal), participant);
    }

    private void divide(JsonNode definitions, Participant participant) {
        var required = new HashSet<>(participant.exchanges());
        required.add(participant.ownExchange());
        participant.bindings().forEach(it -> required.add(it.exchange()));
        for (JsonNode exchange : definitions.path("exchanges")) {
            String name = exchange.path("name").asText();
            Part part = switch (name) {
                case Definitions.REGISTRY -> registry;
                case Definitions.REQUESTS, Definitions.REPLIES -> requests;
                default -> required.contains(name) ? own : journal;
            };
            part.exchanges.add(exchange);
        }
        for (JsonNode queue : definitions.path("queues")) {
            (queue.path("name").asText().equals(Definitions.JOURNAL) ? journal : own).queues.add(queue);
        }
        for (JsonNode binding : definitions.path("bindings")) {
            boolean isToJournal = binding.path("destination").asText().equals(Definitions.JOURNAL);
            boolean isRequest = binding.path("source").asText().equals(Definitions.REQUESTS);
            (isToJournal ? journal : isRequest ? requests : own).bindings.add(binding);
        }
    }

    /** @throws IOException naming what cannot be made, and why */
    public void on(Connection connection) throws IOException {
        declare(connection, true);
    }

    /** As {@link #on}, but binds its own queues only if an exchange or a queue was missing. Returns the queues that were. */
    public List<String> declareMissing(Connection connection) throws IOException {
        return declare(connection, false);
    }

    /** Returns why the journal may not keep the service's events, or empty if no problem is known. */
    public Optional<String> journalProblem() {
        return problem(journal);
    }

    /** Returns false if an administrator maintains the bindings. */
    public boolean maintainsBindings() {
        return mayBind;
    }

    /** Returns whether the service maintains its own bindings but is not permitted to use the journal. */
    public boolean lacksJournal() {
        return mayBind && refusals.containsKey(journal);
    }

    /** Returns why requests may not reach the service, or empty if no problem is known. */
    public Optional<String> requestsProblem() {
        return problem(requests);
    }

    /** A part without bindings loses nothing. The registry and the client for requests report their own problems. */
    private Optional<String> problem(Part part) {
        String problem = part == journal
                ? "The journal does not keep this service's events unless an administrator has bound it: %s."
                        + " Grant the permission, or set messaging.topology.journal to false"
                : "Requests do not reach this service unless an administrator has bound its queue: %s."
                        + " Grant the permission";
        return Optional.ofNullable(refusals.get(part))
                .filter(refusal -> !part.bindings.isEmpty())
                .map(problem::formatted);
    }

    private List<String> declare(Connection connection, boolean alwaysBind) throws IOException {
        var created = new ArrayList<String>();
        try {
            boolean binds = declareOwn(connection, alwaysBind, created);
            for (Part part : List.of(journal, requests, registry)) {
                // Another service may have declared a deleted journal again, and has then bound only its own types.
                declareShared(connection, part, binds || (part == journal && mayBind), created);
            }
            return created;
        } catch (IOException e) {
            throw new IOException(
                    "cannot declare the service's exchanges, queues and bindings: " + BrokerFailures.describe(e), e);
        }
    }

    /** Returns whether it has declared the bindings. */
    private boolean declareOwn(Connection connection, boolean alwaysBind, List<String> created) throws IOException {
        Channel channel = ReconnectingConnection.channel(connection);
        boolean wasMissing = true;
        try {
            wasMissing = create(channel, own, created);
            if (wasMissing || alwaysBind) {
                bind(channel, own);
                mayBind = true;
            }
            return wasMissing || alwaysBind;
        } catch (IOException e) {
            if (wasMissing || !BrokerFailures.isMissingRight(e)) {
                throw e;
            }
            mayBind = false;
            log.info(
                    "The broker user is not permitted to create bindings, so an administrator must maintain them: {}",
                    BrokerFailures.describe(e));
            return false;
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** A refused part is tried again at each check, so a new permission takes effect without a restart. */
    private void declareShared(Connection connection, Part part, boolean binds, List<String> created)
            throws IOException {
        Optional<String> before = problem(part);
        boolean wasRefused = refusals.containsKey(part);
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            // A queue that was refused until now has not been deleted.
            if (create(channel, part, wasRefused ? new ArrayList<>() : created) || binds || (wasRefused && mayBind)) {
                bind(channel, part);
            }
            if (refusals.remove(part) != null) {
                before.ifPresent(it -> log.info("This problem has ended: {}", it));
            }
        } catch (IOException e) {
            if (!BrokerFailures.isMissingRight(e)) {
                throw e;
            }
            // Without reminders, because a service may be meant to run like this.
            if (refusals.put(part, BrokerFailures.reply(e)) == null) {
                problem(part).ifPresent(it -> log.warn("{}", it));
            }
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Returns whether an exchange or a queue was missing. */
    private static boolean create(Channel channel, Part part, List<String> created) throws IOException {
        boolean wasMissing = false;
        for (JsonNode exchange : part.exchanges) {
            String name = exchange.path("name").asText();
            if (DeclareResult.ofExchange(channel.getConnection(), name).outcome() == Outcome.MISSING) {
                wasMissing = true;
                channel.exchangeDeclare(name, exchange.path("type").asText(), true);
            }
        }
        for (JsonNode queue : part.queues) {
            String name = queue.path("name").asText();
            if (DeclareResult.ofQueue(channel.getConnection(), name).outcome() == Outcome.MISSING) {
                wasMissing = true;
                var arguments = new HashMap<String, Object>();
                queue.path("arguments").properties().forEach(it -> arguments.put(it.getKey(), value(it.getValue())));
                channel.queueDeclare(name, true, false, false, arguments);
                created.add(name);
            }
        }
        return wasMissing;
    }

    private void bind(Channel channel, Part part) throws IOException {
        for (JsonNode binding : part.bindings) {
            channel.queueBind(
                    binding.path("destination").asText(),
                    binding.path("source").asText(),
                    binding.path("routing_key").asText());
        }
        if (part == journal) {
            for (String type : excludedFromJournal) {
                channel.queueUnbind(Definitions.JOURNAL, Participant.exchangeOf(type), type);
            }
        }
    }

    private static Object value(JsonNode value) {
        return value.isNumber() ? value.longValue() : value.asText();
    }
}
