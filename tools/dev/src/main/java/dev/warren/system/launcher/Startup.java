package dev.warren.system.launcher;

import dev.warren.local.LocalException;
import dev.warren.system.launcher.BrokerSearch.TakenBroker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One run of {@code up}: starts the parts that do not run, in the order in which they need each other. */
public final class Startup {
    private final Parts parts;
    private final StateFile file;
    private final Steps steps;
    private final Undo undo;
    private final Scale scale;
    private final State before;
    private State state;

    public Startup(Parts parts, StateFile file, Steps steps, Undo undo, Scale scale, State before) {
        this.parts = parts;
        this.file = file;
        this.steps = steps;
        this.undo = undo;
        this.scale = scale;
        this.before = before;
        this.state = before;
    }

    /** @param forgetful whether a broker that is not ours must forget what it holds of earlier runs */
    public State run(boolean forgetful) {
        boolean mailIsMissing = before.startedMail() == null || !parts.mail().isRunning(before.mail());
        List<Instance> missing = scale.instances().stream()
                .filter(instance -> !before.runs(instance))
                .toList();
        // Refused before anything is started: the common mistakes cost no time and leave nothing to undo.
        Map<Integer, String> needed = new TreeMap<>(mailIsMissing ? MailPart.ports() : Map.of());
        missing.stream()
                .filter(Instance::isFirst)
                .map(Instance::service)
                .forEach(service -> needed.put(service.port(), service.label()));
        PortHolder.requireFree(needed);

        // Beside the broker, whose start keeps one processor busy.
        var database = CompletableFuture.supplyAsync(this::ensureDatabase, Thread::startVirtualThread);
        steps.step("broker", this::broker);
        steps.step("definitions", () -> definitions(forgetful));
        steps.step("database", () -> database(database));
        if (mailIsMissing) {
            steps.step("mail sink", this::mailSink);
        }
        if (parts.stripe().isMissing()) {
            steps.step(StripePart.NAME, () -> {
                undo.starting(() -> parts.stripe().start(state), StripePart::stop);
                return StripePart.URL.toString();
            });
        }
        GuestRegistration registration = parts.services().watchRegistrations(scale);
        missing.forEach(this::start);
        scale.instances().forEach(instance -> steps.step(instance.label(), () -> ready(instance, registration)));
        steps.step("registry", this::acquainted);
        return state;
    }

    private String broker() {
        TakenBroker taken = parts.broker().ensure(known().startedBroker(), undo, steps::note);
        reached(state.with(taken.broker()));
        if (state.tls() && !taken.broker().isOurs()) {
            throw new LocalException(
                    "BROKER_NOT_OURS",
                    ("--tls requires a broker started by ./warren up, but WARREN_AMQP_URI points to"
                                    + " an external one at %s:%s. Unset the variable or omit --tls.")
                            .formatted(taken.broker().host(), taken.broker().port()));
        }
        return taken.said(parts.broker().admin(taken.broker()).version());
    }

    /** What services that still run rely on. */
    private State known() {
        return before.instances().stream().anyMatch(before::runs) ? before : State.NOTHING;
    }

    private String definitions(boolean forgetful) {
        if (forgetful && !state.broker().isOurs()) {
            parts.broker().admin(state.broker()).deleteVhost(state.broker().vhost());
        }
        String imported = parts.broker().importDefinitions(state);
        String queues = state.broker().managementUrl() + "/#/queues";
        parts.broker()
                .absent(state)
                .forEach(queue -> steps.note(("%s is accumulating messages for a service that is not running. Start the"
                                + " service with --with FOLDER, or delete the queue at %s")
                        .formatted(queue, queues)));
        return imported;
    }

    private State.Database ensureDatabase() {
        var owners = before.all().stream()
                .filter(service -> service.described().hasDatabase())
                .toList();
        return parts.database().ensure(owners, known().startedDatabase(), undo);
    }

    private String database(CompletableFuture<State.Database> starting) {
        try {
            reached(state.with(starting.join()));
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failed ? failed : e;
        }
        return state.database().process() == null
                ? "configured by the WARREN_JDBC_URL_… variables"
                : "PostgreSQL, " + state.database().urls().get(Service.ORDER.label()) + " (one database per service)";
    }

    private String mailSink() {
        reached(state.with(undo.starting(() -> parts.mail().start(state.tls()), parts.mail()::stop)));
        return state.mail().url();
    }

    private void start(Instance instance) {
        reached(state.with(
                instance, undo.starting(() -> parts.services().start(instance, state), parts.services()::stop)));
    }

    private String ready(Instance instance, GuestRegistration registration) {
        parts.services().awaitReady(instance, state, steps::note);
        boolean mayRegister = !instance.service().described().isOfEngine() && !before.runs(instance);
        boolean isUnregistered = mayRegister && !parts.services().awaitRegistration(instance, state, registration);
        return "ready, " + state.url(state.run(instance).port())
                + (isUnregistered ? " (not registered, so the gateway does not route to it)" : "");
    }

    private String acquainted() {
        parts.services().awaitAcquaintance(state);
        return "the gateways know each other";
    }

    private void reached(State next) {
        state = next;
        file.write(next);
    }
}
