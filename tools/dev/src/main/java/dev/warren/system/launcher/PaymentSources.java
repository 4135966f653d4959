package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.stripe.StripeStandIn;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Where a shop's orders and payments are found. No service has to run.
 *
 * @param variables the environment of payment-service, which includes secrets
 */
public record PaymentSources(DataSource orders, DataSource payments, Map<String, String> variables) {

    /** @throws LocalException {@code NOT_RUNNING} if the database of {@code ./warren up} does not run */
    public static PaymentSources of(boolean isCompose) {
        return isCompose ? of(Containers.here()) : of(Home.here());
    }

    private static PaymentSources of(Home home) {
        State state = StateFile.of(home).read();
        var databases = new DatabasePart(home, System.getenv());
        if (state.startedDatabase() == null || !databases.isRunning(state.database())) {
            throw new LocalException("NOT_RUNNING", "not running: database. Run ./warren up");
        }
        state.trustHere(home);
        var fake = new StripePart(home);
        return new PaymentSources(
                databases.of(Service.ORDER),
                databases.of(Service.PAYMENT),
                LaunchSettings.read(home)
                        .orElse(LaunchSettings.NONE)
                        .overriddenBy(fake.isWanted() ? StripeStandIn.environment(fake.url()) : System.getenv()));
    }

    private static PaymentSources of(Containers containers) {
        String password = containers.secret("postgres/POSTGRES_PASSWORD");
        return new PaymentSources(
                containers.database(Service.ORDER, password),
                containers.database(Service.PAYMENT, password),
                containers instanceof ComposeProject project ? variablesIn(project) : System.getenv());
    }

    /** A running container has the values with which it was started. A new one gets those of the shell and of .env. */
    private static Map<String, String> variablesIn(ComposeProject project) {
        String service = Service.PAYMENT.label();
        List<String> lines =
                project.run("ps", "--services", "--filter", "status=running").contains(service)
                        ? project.run("exec", "-T", service, "env")
                        : project.run("run", "--rm", "--no-deps", "-T", "--entrypoint", "env", service);
        return lines.stream()
                .filter(line -> line.matches("PAYMENTS_[A-Z_]+=.*"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(it -> it[0], it -> it[1], (first, last) -> last));
    }

    @Override
    public String toString() {
        return "PaymentSources" + variables.keySet();
    }
}
