package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.launcher.AddedServices;
import dev.warren.system.launcher.Approvers;
import dev.warren.system.launcher.CommandLock;
import dev.warren.system.launcher.Debugger;
import dev.warren.system.launcher.Handover;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.LocalUpgrade;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.ServiceBuild;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.shop.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Stops services gracefully, and starts them again. The servers keep running. */
@Command(
        name = "restart",
        description = "Build the services, and restart them with the settings that they have. A custom service is"
                + " built only if its service.yml has the key build.",
        footer = {
            "%nIf a service does not start, the command prints the cause and exits with 1. Ctrl-C stops the"
                    + " services that are not ready yet. Resume a service at a breakpoint before you restart it, or it"
                    + " is killed after 25 seconds.",
            "%nWith --debug, order-service listens on port 5005, and the other services follow in the order"
                    + " of their HTTP ports. Attach with Remote JVM Debug in IntelliJ IDEA, an attach request in VS"
                    + " Code, or jdb -attach. A restart without the option ends debugging. To debug the start, put"
                    + " your own -agentlib:jdwp option with suspend=y into JAVA_TOOL_OPTIONS, and name the service. To"
                    + " step through the order saga, stop in OrderSaga.decide.",
            "%nA debugger can replace the body of a method: use Reload Changed Classes in IntelliJ IDEA, Hot"
                    + " Code Replace in VS Code, or redefine in jdb after you compile. A new method or field, or a"
                    + " changed annotation, needs a restart.",
            "%nWith --ide, run the main class with the printed VM option, or with the printed vmArgs in VS"
                    + " Code. Micronaut needs annotation processing. The option overrides variables of your run"
                    + " configuration with those in .warren/ide, which include the service's passwords. The command"
                    + " status shows the service as OUTSIDE, and prints the lines that its service.yml lacks. Its log"
                    + " appears only in the IDE.",
            "%nIn IntelliJ IDEA, the option goes under Modify options, Add VM options. For a service of the"
                    + " shop, open the root pom.xml, and run a class such as dev.warren.orders.OrderService. Without"
                    + " an IDE, pass the option to java before -jar.",
            "%nA service can stay at a breakpoint for 30 minutes without losing its connections or"
                    + " transactions. It keeps its database locks, so run only one instance. It leaves the registry"
                    + " until you resume it, and may then log warnings about stalled work. The steps of your own sagas"
                    + " can time out. To keep waiting orders from being cancelled, first run ./warren up with"
                    + " ORDERS_CREDIT_DEADLINE=1h, ORDERS_APPROVAL_DEADLINE=1h and ORDERS_PAYMENT_DEADLINE=1h.",
            "%nAfter a code change or with --debug, the JVM options favor a fast start. Restart once more"
                    + " before you measure throughput."
        })
public final class Restart implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "The service, such as order-service, or one of its additional instances. The default is all"
                    + " services.")
    private @Nullable String name;

    @Option(names = "--debug", description = "Let a debugger attach to the service, and print its address on loopback.")
    private boolean debug;

    @Option(
            names = "--ide",
            description = "Stop the service, and print the VM option with which your IDE can run it. A restart"
                    + " without this option takes it back.")
    private boolean ide;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if ((debug || ide) && (name == null || debug == ide)) {
            throw new ParameterException(spec.commandLine(), "Give one SERVICE, and either --debug or --ide.");
        }
        LaunchSettings.refuseMisspelt(System.getenv());
        Home home = Home.here();
        try (CommandLock ignored = CommandLock.in(home)) {
            State before = StateFile.of(home).read();
            if (before.startedBroker() == null
                    || !Parts.of(home, System.getenv()).anythingRuns(before)) {
                throw new LocalException("NOT_RUNNING", "Warren is not running. Start it with ./warren up");
            }
            PreviousStart previous = PreviousStart.load(home);
            if (previous.secured() && !before.secured()) {
                throw new LocalException(
                        "RUNS_UNSECURED",
                        "this secured shop is running without --secure. Run ./warren down and ./warren up, or leave it"
                                + " open with ./warren up --no-secure");
            }
            before.trustHere(home);
            var steps = new Steps();
            List<Service> services =
                    selected(before).stream().map(Instance::service).distinct().toList();
            services.stream()
                    .filter(Service::isAdded)
                    .forEach(it -> AddedServices.requireFolder(
                            it.label(), it.described().folder()));
            List<Path> folders = services.stream()
                    .filter(Service::isAdded)
                    .map(it -> it.described().folder())
                    .toList();
            if (debug || ide) {
                requireJava(services.getFirst());
            }
            if (!ide) {
                services.forEach(it -> new Handover(home, it).requireStopped(before.ports()));
                folders.forEach(new ServiceBuild(home, steps, System.getenv())::run);
            }
            // A new build of a custom service may consume or publish other events.
            List<Service> guests = AddedServices.read(before.guests(), folders);
            List<Instance> instances = selected(before.with(guests));
            var environment = Approvers.environment(System.getenv(), previous, guests, List.of());
            new LocalUpgrade(home, previous).requireSettings(before, environment);
            var launch = new Launch(home, before, before.with(guests), environment, steps);
            // The script has taken the option out of JAVA_TOOL_OPTIONS.
            String agent = System.getProperty("warren.debugger", "");
            return ide
                    ? launch.handOver(instances.getFirst().service())
                    : launch.restart(
                            instances, debug || !agent.isEmpty(), agent.isEmpty() ? null : new Debugger(agent));
        }
    }

    private static void requireJava(Service service) {
        if (!service.described().isJava()) {
            throw new LocalException(
                    "NOT_JAVA",
                    "--debug and --ide need a Java service, but %s runs %s. Add your debugger's option to that command in service.yml."
                            .formatted(service.label(), service.described().run()));
        }
    }

    private List<Instance> selected(State state) {
        List<Instance> instances = state.instances().stream()
                .filter(it -> name == null
                        || name.equals(it.label())
                        || name.equals(it.service().label()))
                .toList();
        if (instances.isEmpty() && name != null) {
            throw new LocalException(
                    "NO_SUCH_SERVICE",
                    "the service must be one of %s but was %s"
                            .formatted(
                                    state.instances().stream()
                                            .map(Instance::label)
                                            .collect(Collectors.joining(", ")),
                                    name));
        }
        return instances;
    }
}
