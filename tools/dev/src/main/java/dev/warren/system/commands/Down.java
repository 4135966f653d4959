package dev.warren.system.commands;

import dev.warren.local.Folders;
import dev.warren.local.LocalException;
import dev.warren.local.Together;
import dev.warren.system.launcher.ContainerBroker;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.OneAtATime;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.launcher.StripePart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stops what {@code up} has started and nothing else: the services together, then the mail sink, the database, the broker. */
@Command(name = "down", description = "Stop what up has started, and nothing else.")
public final class Down implements Callable<Integer> {

    @Option(
            names = "--forget",
            description =
                    "Then delete the local data, to start afresh; the certificates in .warren/tls stay. Asks once.")
    private boolean forget;

    @Option(names = "--yes", description = "Do not ask.")
    private boolean yes;

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final StateFile file = StateFile.of(home);
    private final Steps steps = new Steps();

    @Override
    public Integer call() throws IOException {
        if (forget && !yes) {
            confirm();
        }
        OneAtATime turn = OneAtATime.in(home);
        try {
            State state = file.read();
            stopAll(state);
            if (forget) {
                deleteData(home);
                if (state.startedBroker() == null || !state.broker().isOurs()) {
                    System.out.println(
                            "If the broker is not one that up started, it keeps its queues: ./warren up --fresh empties them.");
                }
            }
            return 0;
        } finally {
            turn.close();
        }
    }

    private void confirm() throws IOException {
        System.out
                .printf("Delete all orders, users, queues, passwords and logs in %s? [y/N] ", home.local())
                .flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new LocalException("NOT_CONFIRMED", "nothing was stopped or deleted: answer y, or add --yes");
        }
    }

    /** Of a system that does not run. */
    static void deleteData(Home home) {
        StateFile.of(home).delete();
        List.of(
                        home.broker(),
                        home.postgres(),
                        home.secrets(),
                        home.logs(),
                        home.settings(false),
                        new StripePart(home).folder())
                .forEach(Folders::delete);
        new ContainerBroker(home).deleteData();
        System.out.println("deleted the local data in " + home.local());
        if (Files.exists(home.certificates().folder())) {
            System.out.println(
                    "the certificates in " + home.certificates().folder() + " stay, as a browser may trust them");
        }
    }

    private void stopAll(State state) {
        if (!parts.anythingRuns(state)) {
            file.delete();
            System.out.println("Nothing runs here.");
            return;
        }
        stopServices(state);
        parts.stripe().running().ifPresent(it -> stop(StripePart.NAME, () -> StripePart.stop(it)));
        if (state.startedMail() != null && parts.mail().isRunning(state.mail())) {
            stop("mail sink", () -> parts.mail().stop(state.mail()));
        }
        if (parts.database().isOursRunning()) {
            stop("database", parts.database()::stop);
        }
        if (parts.broker().isOursRunning()) {
            stop("broker", parts.broker()::stop);
        } else if (state.startedBroker() != null && !state.broker().isOurs()) {
            System.out.println("  the broker was there before and stays");
        }
        file.delete();
        System.out.println("Warren is down.");
    }

    private void stopServices(State state) {
        List<Instance> running = state.instances().stream().filter(state::runs).toList();
        if (!running.isEmpty()) {
            steps.step("services", () -> {
                List<String> killed = stopTogether(running, state);
                return killed.isEmpty()
                        ? "stopped"
                        : "stopped; killed because they did not end: " + String.join(", ", killed);
            });
        }
    }

    private List<String> stopTogether(List<Instance> running, State state) {
        List<String> killed = Collections.synchronizedList(new ArrayList<>());
        Together.run(running.stream().map(instance -> () -> {
            if (!parts.services().stop(state.run(instance))) {
                killed.add(instance.label());
            }
        }));
        return killed;
    }

    private void stop(String label, BooleanSupplier stop) {
        steps.step(label, () -> stop.getAsBoolean() ? "stopped" : "killed, because it did not end by itself");
    }
}
