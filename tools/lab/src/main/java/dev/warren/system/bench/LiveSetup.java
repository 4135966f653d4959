package dev.warren.system.bench;

import dev.warren.edge.security.TokenSigner;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.Approvers;
import dev.warren.system.launcher.MailPart;
import dev.warren.system.launcher.ServiceEnvironment;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.SecretFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The fakes, the signing secret and the variables of an isolated system in the live setting. The fakes are those of this
 * build for every system, so that they cost the same in a comparison.
 */
final class LiveSetup {
    private final int smtpPort = Ports.anyFree();
    private final URI stripe = URI.create("http://127.0.0.1:" + Ports.anyFree());
    private final Path folder;
    private final Path secret;
    private final TokenSigner tokens;

    /** @param folder the folder of the deployment */
    LiveSetup(Path folder) {
        this.folder = folder;
        this.secret = folder.resolve("token-secret");
        PrivateFile.write(secret, Secrets.newPassword());
        this.tokens = SecretFile.signer(secret);
    }

    /** Starts each fake in a separate process, so that its CPU time can be reported separately. */
    void startFakes(URI payments, BiConsumer<String, RunningProcess> started) {
        String classPath = System.getProperty("java.class.path");
        Path logs = folder.resolve("logs");
        started.accept(
                CpuTime.MAIL_SERVER,
                MailPart.start(classPath, smtpPort, Ports.anyFree(), Optional.empty(), logs.resolve("mail-sink.log")));
        started.accept(
                StripePart.NAME,
                StripePart.start(
                        List.of("-cp", classPath),
                        stripe.getPort(),
                        payments.toString(),
                        folder,
                        logs.resolve("stripe.log")));
    }

    /** Returns the variables for every service. */
    Map<String, String> environment() {
        var environment = new HashMap<>(StripeStandIn.environment(stripe));
        environment.putAll(ServiceEnvironment.tokenSecret(secret));
        environment.put("ORDERS_BACKEND_ONLY", "false");
        // The limit is still checked. A few users place the orders of many customers, and would exceed the default.
        environment.put("EDGE_RATE_LIMIT_PER_SECOND", "100000");
        environment.put("EDGE_RATE_LIMIT_BURST", "100000");
        environment.put(Approvers.VARIABLE, WithStock.NAME);
        environment.put("NOTIFICATIONS_CHANNEL", "email");
        environment.putAll(ServiceEnvironment.smtpPort(smtpPort));
        return environment;
    }

    String operatorToken() {
        return tokens.operator("bench", LiveShop.TOKEN_LIFETIME);
    }

    LiveShop shop(Edge orders, Edge stock) {
        return new LiveShop(tokens, orders, stock, new Edge(stripe));
    }
}
