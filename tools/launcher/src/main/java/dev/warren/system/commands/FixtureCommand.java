package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.fixtures.FixtureBroker;
import dev.warren.system.fixtures.FixtureFiles;
import dev.warren.system.fixtures.ServiceFixtures;
import dev.warren.system.launcher.Home;
import dev.warren.system.shop.Service;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays fixtures into all services at the same time, and reports the results in the order of the services. */
@Command(
        name = "fixture",
        description = "Replay fixtures into a test instance of each service, and print a diff if a service publishes"
                + " other events than the recorded ones. The data of a running system is not changed.")
public final class FixtureCommand extends WritingCommand {

    @Parameters(
            paramLabel = "NAME|FILE",
            description = "The name of a fixture, such as confirmed, or a file that ./warren record wrote"
                    + " (default: all fixtures).")
    private List<String> fixtures = List.of();

    @Option(names = "--service", paramLabel = "NAME", description = "Test only this service. Can be repeated.")
    private List<String> services = List.of();

    @Override
    public Integer call() throws Exception {
        Home home = Home.here();
        var tests = new LinkedHashMap<String, ServiceFixtures>();
        selectedServices().forEach(name -> tests.put(name, new ServiceFixtures(home.project(), name)));
        List<Path> files = new FixtureFiles(home.project()).find(fixtures);
        out().println("replaying %s into %s …"
                .formatted(
                        files.size() == 1 ? files.getFirst().getFileName() : files.size() + " fixtures",
                        String.join(", ", tests.keySet())));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Map<String, String>> broker = threads.submit(() -> FixtureBroker.environment(home, out()::println));
            for (ServiceFixtures test : tests.values()) {
                test.compile();
            }
            Map<String, String> environment = broker.get();
            var results = new LinkedHashMap<String, Future<ServiceFixtures.Result>>();
            tests.forEach((name, test) -> results.put(name, threads.submit(() -> test.replay(files, environment))));
            boolean passed = true;
            for (var entry : results.entrySet()) {
                ServiceFixtures.Result result = entry.getValue().get();
                out().println(entry.getKey());
                result.report().lines().forEach(out()::println);
                if (!result.passed()) {
                    out().println("  The service's log is " + home.project().relativize(result.log()));
                    passed = false;
                }
            }
            out().println(
                            passed
                                    ? "Every service published the recorded events."
                                    : "FIXTURE_FAILED: see the failures above.");
            return passed ? 0 : 1;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private List<String> selectedServices() {
        List<String> all = Service.ALL.stream().map(Service::label).toList();
        for (String name : services) {
            if (!all.contains(name)) {
                throw new LocalException(
                        "BAD_OPTION",
                        "--service must be one of %s but was '%s'".formatted(String.join(", ", all), name));
            }
        }
        return services.isEmpty() ? all : services;
    }
}
