package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.Connection;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports that the journal does not keep the events of a publisher whose bindings an administrator maintains. */
public final class JournalBindings {

    private static final Logger log = LoggerFactory.getLogger(JournalBindings.class);

    private final List<String> types;
    private final ManagementApi management;
    private boolean hasExisted;
    private volatile @Nullable String problem;

    public JournalBindings(Participant service, Contract<?> contract, ManagementApi management) {
        this.management = management;
        types = contract.types().stream()
                .filter(it -> service.publishes(it) && service.isJournalled(it, contract.privacy()))
                .filter(it -> !service.routes().publications().containsKey(it)
                        || service.routes().publications().get(it).destination() == null)
                .sorted()
                .toList();
    }

    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Blocks on the broker and on its management API. */
    public synchronized void check(Connection connection) throws IOException, InterruptedException {
        if (types.isEmpty()) {
            return;
        }
        DeclareResult journal = DeclareResult.ofQueue(connection, Definitions.JOURNAL);
        if (journal.outcome() == DeclareResult.Outcome.MISSING) {
            // The broker has another text for a stream that is only unavailable.
            if (String.valueOf(journal.why()).contains("no queue")) {
                report(
                        "The journal does not exist, so it does not keep this service's events. Import the service's definitions, or set messaging.topology.journal to false");
            }
            return;
        }
        if (management.isConfigured()) {
            compareBindings();
        } else if (hasExisted && problem != null) {
            // AMQP cannot list bindings.
            report(
                    "The journal was deleted and declared again, so it may not keep this service's events. Import the service's definitions, and restart it");
        } else {
            problem = null;
        }
        hasExisted = true;
    }

    private void compareBindings() throws InterruptedException {
        var unbound = new ArrayList<>(types);
        try {
            for (JsonNode binding :
                    management.get(management.inVhost("queues") + "/" + Definitions.JOURNAL + "/bindings")) {
                String key = binding.path("routing_key").asText();
                unbound.removeIf(type -> Participant.exchangeOf(type)
                                .equals(binding.path("source").asText())
                        && (key.equals(type) || key.equals("#")));
            }
        } catch (IOException e) {
            // The check of the service's own bindings warns of this.
            log.debug("The journal's bindings cannot be read: {}", e.getMessage());
            return;
        }
        report(
                unbound.isEmpty()
                        ? null
                        : "The journal is not bound to %s, so it does not keep these events. Import the service's definitions"
                                .formatted(String.join(", ", unbound)));
    }

    private void report(@Nullable String found) {
        if (found != null && !found.equals(problem)) {
            log.warn("{}", found);
        }
        problem = found;
    }
}
