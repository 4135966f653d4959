package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.launcher.Debugger;
import dev.warren.system.launcher.Handover;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.Scale;
import dev.warren.system.launcher.StartFailures;
import dev.warren.system.launcher.StartOptions;
import dev.warren.system.launcher.Startup;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.launcher.Undo;
import dev.warren.system.launcher.UnstoredSettings;
import dev.warren.system.shop.Service;
import dev.warren.system.text.ShellWord;
import dev.warren.system.topology.DescribedService;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Brings the running system to the state that {@code up} or {@code restart} asks for. */
final class Launch {
    /** The exit code of a shell after Ctrl-C: 128 plus the signal's number. */
    static final int INTERRUPTED = 130;

    private final Home home;
    private final StateFile file;
    private final Steps steps;
    private final State original;
    private final Optional<LaunchSettings> stored;
    private final LaunchSettings given;
    private final Parts parts;
    private final boolean isUpgrade;
    private State state;
    private @Nullable Service handedOver;

    /**
     * @param wanted the state before, with the custom services and the ports from now on
     * @param environment that of this command, with what stays with the data
     */
    Launch(Home home, State before, State wanted, Map<String, String> environment, Steps steps) {
        this.home = home;
        this.file = StateFile.of(home);
        this.steps = steps;
        this.original = before;
        this.state = wanted;
        this.stored =
                Parts.of(home, System.getenv()).anythingRuns(before) ? LaunchSettings.read(home) : Optional.empty();
        this.given = LaunchSettings.in(environment, state.all());
        this.parts = Parts.of(home, earlier().overriddenBy(environment));
        this.isUpgrade = !parts.database().isNew() && PreviousStart.load(home).isOfEarlierFormat();
    }

    private LaunchSettings earlier() {
        return stored.orElse(LaunchSettings.NONE);
    }

    /** Returns the exit code. */
    int up(Scale wanted) {
        refuseBeforeStopping();
        stopRemoved();
        shrink(wanted);
        boolean wasRunning = parts.anythingRuns(original);
        stop(reconfigured());
        List<String> missing = parts.missing(state, wanted);
        if (missing.isEmpty()) {
            file.write(state);
            // A broker that was upgraded meanwhile may ask for rights that an older one did not know.
            parts.broker().importDefinitions(state);
            return finish("Warren is already running.");
        }
        if (state.startedBroker() != null) {
            System.out.println("Starting the missing components: " + String.join(", ", missing));
        }
        boolean restartsMember = wasRunning && state.instances().stream().anyMatch(it -> missing.contains(it.label()));
        return start(wanted, StartOptions.NONE, new StartFailures(restartsMember));
    }

    /**
     * Returns the exit code.
     *
     * @param debugger the user's own JDWP option, or null
     */
    int restart(List<Instance> instances, boolean isDebugged, @Nullable Debugger debugger) {
        refuseBeforeStopping();
        Set<Service> edited = instances.stream()
                .filter(it -> state.started(it).isPresent() && parts.services().isOutdated(it, state))
                .map(Instance::service)
                .collect(Collectors.toSet());
        stopWithReconfigured(instances);
        instances.forEach(it -> new Handover(home, it.service()).delete());
        var options = new StartOptions(edited, isDebugged ? instances : List.of(), debugger);
        int exitCode = start(Scale.of(state), options, new StartFailures(true));
        options.debugged().stream()
                .filter(state::runs)
                .forEach(it -> Debugger.notice(it, state).ifPresent(notice -> System.out.println("\n" + notice)));
        return exitCode;
    }

    /** Stops all instances of a service, so that an IDE can run it. Returns the exit code. */
    int handOver(Service service) {
        refuseBeforeStopping();
        stopWithReconfigured(state.instances().stream()
                .filter(it -> it.service().equals(service))
                .toList());
        parts.services().handOver(service, state);
        handedOver = service;
        return start(Scale.of(state), StartOptions.NONE, new StartFailures(true));
    }

    private void stopWithReconfigured(List<Instance> instances) {
        Set<Instance> all = reconfigured();
        all.addAll(instances.stream().filter(state::runs).toList());
        stop(all);
    }

    private List<Instance> running() {
        return state.instances().stream().filter(state::runs).toList();
    }

    private void refuseBeforeStopping() {
        requireSameServers();
        // The import refuses queues that this release would no longer fill.
        if (isUpgrade && !running().isEmpty() && !parts.missing(state).contains("broker")) {
            parts.broker().importDefinitions(state);
        }
    }

    /** The data of a running service would stay behind on its earlier server. */
    private void requireSameServers() {
        var changed = new TreeSet<String>();
        stored.ifPresent(earlier ->
                running().forEach(it -> changed.addAll(given.changedServersOf(it.service(), earlier))));
        if (!changed.isEmpty()) {
            throw new LocalException(
                    "STILL_RUNNING",
                    "Warren is already running without this value of %s. Run ./warren down first."
                            .formatted(String.join(", ", changed)));
        }
    }

    private void stopRemoved() {
        List<String> names = state.all().stream().map(Service::label).toList();
        for (Instance instance : original.instances()) {
            if (!names.contains(instance.service().label())) {
                remove(instance);
                new Handover(home, instance.service()).delete();
            }
        }
    }

    /** Stops the instances that are not wanted any more, gracefully. */
    private void shrink(Scale wanted) {
        for (Instance instance : state.instances()) {
            if (instance.number() > wanted.of(instance.service())) {
                remove(instance);
                file.write(state);
            }
        }
    }

    private void remove(Instance instance) {
        if (state.runs(instance)) {
            State.ServiceRun run = state.run(instance);
            steps.step(
                    instance.label(),
                    () -> parts.services().stop(run) ? "stopped" : "killed after the shutdown timeout");
        }
        state = state.without(instance);
    }

    /** Returns the running instances that lack a given setting, and notes those settings as not stored yet. */
    private Set<Instance> reconfigured() {
        UnstoredSettings unstored = UnstoredSettings.read(home);
        LaunchSettings applied = earlier().without(unstored.names());
        var changing = new TreeSet<>(unstored.names());
        state.all().forEach(it -> changing.addAll(given.changedFor(it, applied)));
        new UnstoredSettings(changing).write(home);
        var instances = new LinkedHashSet<Instance>();
        for (Instance instance : running()) {
            var changed = new TreeSet<>(given.changedFor(instance.service(), applied));
            parts.services().overridden(instance, state, given.values()).forEach(changed::remove);
            if (!changed.isEmpty()) {
                System.out.printf("Restarting %s to apply %s.%n", instance.label(), String.join(", ", changed));
                instances.add(instance);
            }
        }
        return instances;
    }

    private void stop(Set<Instance> instances) {
        if (instances.isEmpty()) {
            return;
        }
        parts.requireMailPorts(state);
        var stops = new LinkedHashMap<String, BooleanSupplier>();
        instances.forEach(it -> stops.put(it.label(), () -> parts.services().stopForRestart(it, state)));
        steps.step("stopping", () -> String.join(", ", stops.keySet()) + Down.stopTogether(stops));
    }

    private int start(Scale wanted, StartOptions options, StartFailures failures) {
        State before = state.with(original.guests()).with(original.ports());
        // An interrupted command stores nothing and stops the servers that it has started. Its services may therefore
        // stay only if it starts no server, adds no instance and changes no setting.
        boolean keepsReady = failures.areCollected()
                && parts.missing(state, new Scale(Map.of())).isEmpty()
                && wanted.instances().stream()
                        .allMatch(it -> original.started(it).isPresent())
                && earlier().values().entrySet().containsAll(given.values().entrySet());
        Undo undo = Undo.armed(() -> restore(keepsReady ? file.read() : before), keepsReady);
        try {
            state = new Startup(parts, file, steps, undo, wanted, state, options, failures).run(isUpgrade);
            undo.keepAll();
            return failures.instances().isEmpty() ? finish("Warren is up.") : finishPartly(failures);
        } catch (RuntimeException e) {
            if (undo.run()) {
                throw e;
            }
            return INTERRUPTED;
        }
    }

    private void restore(State before) {
        if (before.startedBroker() == null) {
            file.delete();
        } else {
            file.write(before);
        }
    }

    /** An instance or a service that this command has added joins the system only if it runs. */
    private State withoutFailedAdditions(State reached) {
        State kept = reached;
        for (Instance instance : reached.instances()) {
            if (!reached.runs(instance) && original.started(instance).isEmpty()) {
                kept = kept.without(instance);
            }
        }
        List<Service> members = kept.instances().stream().map(Instance::service).toList();
        return kept.with(reached.guests().stream().filter(members::contains).toList());
    }

    /** A setting is stored only if every service that reads it has started. Returns the exit code. */
    private int finishPartly(StartFailures failures) {
        state = withoutFailedAdditions(state);
        file.write(state);
        List<Service> failed =
                failures.instances().stream().map(Instance::service).toList();
        var unstored = new TreeSet<String>();
        failed.forEach(it -> unstored.addAll(given.changedFor(it, earlier())));
        failed.forEach(it -> unstored.addAll(given.changedServersOf(it, earlier())));
        store(given.without(unstored));
        failures.messages().forEach(System.err::println);
        System.err.printf(
                "%nNot ready: %s. The other services were left running.%n",
                failures.instances().stream().map(Instance::label).collect(Collectors.joining(", ")));
        if (!unstored.isEmpty()) {
            System.err.printf(
                    "Not stored: %s. A service that has started with such a setting loses it at its next restart.%n",
                    String.join(", ", unstored));
        }
        updateHandovers();
        return 1;
    }

    /** Settings are stored only after the start, so that a plain {@code up} undoes one that a service has refused. */
    private void store(LaunchSettings applied) {
        var settings = new LaunchSettings(earlier().overriddenBy(applied.values()));
        settings.write(home);
        PreviousStart.record(home, state, settings, given);
        var unstored = new TreeSet<>(UnstoredSettings.read(home).names());
        unstored.removeAll(applied.values().keySet());
        new UnstoredSettings(unstored).write(home);
    }

    private int finish(String outcome) {
        store(given);
        System.out.println(outcome + "\n" + new UrlTable(home, state));
        var overridden = new TreeSet<String>();
        var outdated = new LinkedHashSet<Service>();
        for (Instance instance : running()) {
            overridden.addAll(parts.services().overridden(instance, state, given.values()));
            if (parts.services().isOutdated(instance, state)) {
                outdated.add(instance.service());
            }
        }
        overridden.forEach(name -> System.out.printf("%s has no effect, because ./warren up sets it itself.%n", name));
        outdated.forEach(service -> System.out.printf(
                "The code of %s has changed since it was started. To use it, %srun ./warren restart %s%n",
                service.label(), needsOwnBuild(service) ? "build it if necessary, and " : "", service.label()));
        warnAboutApprovers();
        updateHandovers();
        return 0;
    }

    /** The option that the user has asked for comes last. */
    private void updateHandovers() {
        state.all().stream()
                .filter(parts.services()::isOutside)
                .sorted(Comparator.comparing(it -> it.equals(handedOver)))
                .forEach(this::updateHandover);
    }

    private void warnAboutApprovers() {
        List<String> listed = ApproverWarnings.listed(
                Running.partlyIn(home).edge(Service.ORDER), earlier().overriddenBy(given.values()));
        ApproverWarnings.of(listed, state.all().stream().map(Service::described).toList())
                .forEach(System.out::println);
    }

    private static boolean needsOwnBuild(Service service) {
        return service.isAdded()
                && DescribedService.buildCommand(service.described().folder()).isEmpty();
    }

    private void updateHandover(Service service) {
        boolean hasChanged = parts.services().handOver(service, state);
        var handover = new Handover(home, service);
        System.out.printf(
                "%n%s is left to your IDE%s. ./warren restart %1$s takes it back.%nIn VS Code, add this to launch.json:%n"
                        + "  \"vmArgs\": %s%nElsewhere, run its main class with this VM option:%n  %s%n",
                service.label(),
                hasChanged ? ", and its settings have changed" : "",
                handover.vmArgs(),
                ShellWord.of(handover.option()));
    }
}
