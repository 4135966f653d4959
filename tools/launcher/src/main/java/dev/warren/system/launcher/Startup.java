package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.system.launcher.BrokerSearch.TakenBroker;
import dev.warren.system.shop.Service;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** One run of {@code up} or {@code restart}: starts the parts that are not running, concurrently where possible, and reports them in order. */
public final class Startup {
    private final Parts parts;
    private final StateFile file;
    private final Steps steps;
    private final Undo undo;
    private final Scale scale;
    private final StartOptions options;
    private final State before;
    private final StartFailures failures;

    /** Completes when the services may start. They retry their connections, so a local node may still be booting. */
    private final CompletableFuture<Boolean> brokerAddress = new CompletableFuture<>();

    private volatile State state;

    public Startup(
            Parts parts,
            StateFile file,
            Steps steps,
            Undo undo,
            Scale scale,
            State before,
            StartOptions options,
            StartFailures failures) {
        this.failures = failures;
        this.parts = parts;
        this.file = file;
        this.steps = steps;
        this.undo = undo;
        this.scale = scale;
        this.options = options;
        this.before = before;
        this.state = before;
    }

    /** @param isUpgrade whether the services wait for the import of the definitions, which can refuse an upgrade */
    public State run(boolean isUpgrade) {
        boolean mailIsMissing = before.startedMail() == null || !parts.mail().isRunning(before.mail());
        List<Instance> launched = scale.instances().stream()
                .filter(instance -> !parts.services().isOutside(instance.service()))
                .toList();
        List<Instance> missing =
                launched.stream().filter(instance -> !before.runs(instance)).toList();
        // Refused before anything is started: the common mistakes cost no time and leave nothing to undo.
        if (failures.areCollected()) {
            missing.forEach(it -> failures.attempt(it, () -> requireFreePorts(List.of(it), false)));
        }
        requireFreePorts(failures.areCollected() ? List.of() : missing, mailIsMissing);

        var caches = new CacheWriter(parts.home());
        boolean stripeIsMissing = parts.stripe().isMissing();
        try (GuestRegistration registration = parts.services().watchRegistrations(scale)) {
            var database = inBackground(this::ensureDatabase);
            var mail = inBackground(() -> {
                if (mailIsMissing) {
                    startMailSink();
                }
                // It runs from the same copy of a jar as the mail sink.
                if (stripeIsMissing) {
                    undo.starting(() -> parts.stripe().start(state, !known().equals(State.NOTHING)), StripePart::stop);
                }
            });
            var services = CompletableFuture.allOf(database, mail, brokerAddress, inBackground(caches::await))
                    .thenRunAsync(
                            () -> missing.stream()
                                    .filter(it -> !it.service().isAdded())
                                    .forEach(this::start),
                            Thread::startVirtualThread);

            steps.step("broker", () -> broker(!isUpgrade));
            steps.step("definitions", this::definitions);
            brokerAddress.complete(true);
            steps.step("database", () -> after(database, this::databaseAddress));
            if (mailIsMissing) {
                steps.step("mail sink", () -> after(mail, () -> state.mail().url()));
            }
            if (stripeIsMissing) {
                steps.step(
                        StripePart.NAME,
                        () -> after(mail, () -> parts.stripe().url().toString()));
            }
            if (caches.isRunning()) {
                steps.step("AOT caches", () -> after(services, () -> "written since the last ./warren down"));
            }
            join(services);
            // A custom service may not retry its connection to the broker.
            missing.stream().filter(it -> it.service().isAdded()).forEach(this::start);
            missing.forEach(it -> failures.attempt(it, () -> announceDebugger(it)));
            launched.forEach(it -> failures.attempt(it, () -> steps.step(it.label(), () -> ready(it, registration))));
        }
        failures.instances().stream()
                .filter(it -> missing.contains(it) && state.runs(it))
                .forEach(it -> parts.services().stopForRestart(it, state));
        if (failures.instances().isEmpty()) {
            steps.step("registry", this::acquainted);
            parts.services().held(state).forEach(it -> steps.note("""
                    %s holds its work, because its database was restored or replaced. \
                    ./warren status shows what to do""".formatted(it.label())));
        }
        return state;
    }

    private void requireFreePorts(List<Instance> instances, boolean withMail) {
        List<Service> services = instances.stream()
                .filter(Instance::isFirst)
                .map(Instance::service)
                .toList();
        ChosenPorts.requireFree(before.ports().uses(services, withMail), parts.usesPortsOf(before));
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    private static String after(CompletableFuture<Void> work, Supplier<String> outcome) {
        join(work);
        return outcome.get();
    }

    private static void join(CompletableFuture<Void> work) {
        try {
            work.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failed ? failed : e;
        }
    }

    private String broker(boolean startsServices) {
        TakenBroker taken = parts.broker().ensure(known().startedBroker(), undo, steps::note, booting -> {
            reached(it -> it.with(booting));
            if (startsServices) {
                brokerAddress.complete(true);
            }
        });
        reached(it -> it.with(taken.broker()));
        if (startsServices && taken.broker().isOurs()) {
            brokerAddress.complete(true);
        }
        if (state.tls() && !taken.broker().isOurs()) {
            throw new LocalException(
                    "BROKER_NOT_OURS",
                    ("--tls requires a broker started by ./warren up, but WARREN_AMQP_URI points to"
                                    + " an external one at %s:%s. Unset the variable or use --no-tls.")
                            .formatted(taken.broker().host(), taken.broker().port()));
        }
        return taken.describe(
                parts.broker().admin(taken.broker()).duringStartup().version());
    }

    /** What services that still run rely on. */
    private State known() {
        return before.instances().stream().anyMatch(before::runs) ? before : State.NOTHING;
    }

    private String definitions() {
        String imported = parts.broker().importDefinitions(state);
        String queues = state.broker().managementUrl() + "/#/queues";
        parts.broker()
                .absent(state)
                .forEach(queue -> steps.note(("%s is accumulating messages for a service that is not running. Start the"
                                + " service with --with FOLDER, or delete the queue at %s")
                        .formatted(queue, queues)));
        return imported;
    }

    private void ensureDatabase() {
        var owners = before.all().stream()
                .filter(service -> service.described().hasDatabase())
                .toList();
        State.Database database = parts.database().ensure(owners, known().startedDatabase(), undo);
        reached(it -> it.with(database));
    }

    private String databaseAddress() {
        return state.database().process() == null
                ? "configured by the WARREN_JDBC_URL_… variables"
                : "PostgreSQL, " + state.database().urls().get(Service.ORDER.label()) + " (one database per service)";
    }

    private void startMailSink() {
        State.Mail mail = undo.starting(() -> parts.mail().start(state.ports(), state.tls()), parts.mail()::stop);
        reached(it -> it.with(mail));
    }

    private void start(Instance instance) {
        failures.attempt(instance, () -> {
            State.ServiceRun run = undo.starting(
                    () -> parts.services().start(instance, state, options), it -> undoStart(instance, it));
            reached(it -> it.with(instance, run));
        });
    }

    private void undoStart(Instance instance, State.ServiceRun run) {
        boolean stays = undo.keepsReadyServices()
                && state.started(instance).equals(Optional.of(run))
                && parts.services().isReady(instance.service(), run.port(), state);
        if (!stays) {
            parts.services().stop(run);
        }
    }

    /** Before the wait, because the instance may wait for its debugger. */
    private void announceDebugger(Instance instance) {
        Debugger.notice(instance, state).ifPresent(steps::note);
    }

    private String ready(Instance instance, GuestRegistration registration) {
        if (before.runs(instance) && state.run(instance).debugger() != null) {
            return "not checked, because a debugger may have stopped it";
        }
        List<Instance> watched = failures.areCollected()
                ? List.of(instance)
                : parts.services().launched(state).toList();
        parts.services().awaitReady(instance, watched, state, !before.runs(instance), steps::note);
        boolean mayRegister = !instance.service().described().isOfEngine()
                && !before.runs(instance)
                && !parts.services().isOutside(Service.ORDER)
                && failures.instances().stream().noneMatch(it -> it.service().equals(Service.ORDER));
        boolean isUnregistered = mayRegister && !parts.services().awaitRegistration(instance, state, registration);
        return "ready, " + state.url(state.run(instance).port())
                + (isUnregistered ? " (not registered, so the gateway does not route to it)" : "");
    }

    private String acquainted() {
        parts.services().awaitAcquaintance(state);
        return "the gateways know each other";
    }

    /** Goes through the undo, so that no thread writes the file after the undo has restored it. */
    private synchronized void reached(UnaryOperator<State> change) {
        state = change.apply(state);
        undo.unlessOver(() -> file.write(state));
    }
}
