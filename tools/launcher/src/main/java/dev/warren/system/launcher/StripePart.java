package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.shop.Service;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The stand-in for Stripe, in a small process of its own. Its books belong to the databases: it is wanted as long as they are there. */
public record StripePart(Home home) {
    public static final String NAME = "fake Stripe server";

    /** The value in {@code missing} of {@code status --json}, which scripts may compare. */
    public static final String NAME_IN_JSON = "Stripe's stand-in";

    static final int USUAL_PORT = 12111;

    private static final String PROCESS_FILE = "process.json";
    private static final Duration STOP = Duration.ofSeconds(20);

    public Path folder() {
        return home.local().resolve("stripe");
    }

    public boolean isWanted() {
        return Files.isDirectory(folder());
    }

    /** Returns the address of its last start. */
    public URI url() {
        return URI.create("http://127.0.0.1:" + lastPort());
    }

    private int lastPort() {
        return PrivateFile.readJson(portFile(), Integer.class, "STATE_UNREADABLE")
                .orElse(USUAL_PORT);
    }

    private Path portFile() {
        return folder().resolve("port.json");
    }

    /** @param servicesRun whether running services know the last port */
    int choosePort(boolean servicesRun) {
        if (servicesRun) {
            PortHolder.requireFree(lastPort(), NAME + " (the running services are configured to use this port)");
        } else {
            PrivateFile.writeJson(portFile(), new KeptPorts(home).server("stripe", USUAL_PORT));
        }
        return lastPort();
    }

    boolean isMissing() {
        return isWanted() && running().isEmpty();
    }

    Path processFile() {
        return folder().resolve(PROCESS_FILE);
    }

    public Optional<RunningProcess> running() {
        return PrivateFile.readJson(processFile(), RunningProcess.class, "STATE_UNREADABLE")
                .filter(RunningProcess::isAlive);
    }

    /** For commands that count on the simulated provider's cards and switches. */
    public void refuse(String command) {
        if (isWanted()) {
            throw new LocalException(
                    "NOT_SIMULATED",
                    command + " requires the simulated payment provider, but this system uses the " + NAME
                            + ". See docs/shop/payments.md. To switch back and delete the local data,"
                            + " run ./warren down and then ./warren up --fresh");
        }
    }

    RunningProcess start(State state, boolean servicesRun) {
        int port = choosePort(servicesRun);
        var options = new ArrayList<>(List.of("-cp", home.tools().copied().toString()));
        if (state.tls()) {
            options.addFirst("@" + home.certificates().jvmOptions());
        }
        return start(options, port, state.url(Service.PAYMENT), folder(), home.log("stripe"));
    }

    /**
     * Starts one that outlives this JVM, and returns once its port answers.
     *
     * @param jvmOptions they include the class path
     * @param payments the URL of payment-service, which gets the webhooks directly, as it does on a server
     * @param folder where it keeps its events
     */
    public static RunningProcess start(List<String> jvmOptions, int port, String payments, Path folder, Path log) {
        var arguments = new ArrayList<>(jvmOptions);
        // It keeps about 10 KB for each payment, and a benchmark makes 100,000.
        arguments.addAll(List.of(
                "-Xmx2g",
                "-XX:+UseSerialGC",
                StripeStandIn.class.getName(),
                Integer.toString(port),
                payments + "/webhooks/stripe",
                folder.resolve("events.jsonl").toString()));
        RunningProcess process = ProcessLauncher.of(Jvm.command(arguments)).detach(log);
        PrivateFile.writeJson(folder.resolve(PROCESS_FILE), process);
        return ProcessLauncher.awaitPorts(process, List.of(port), "STRIPE_NOT_STARTED", NAME, log);
    }

    public static boolean stop(RunningProcess process) {
        return process.stop(STOP);
    }
}
