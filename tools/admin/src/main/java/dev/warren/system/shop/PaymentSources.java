package dev.warren.system.shop;

import dev.warren.local.errors.LocalException;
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
        return isCompose ? of(Containers.here()) : LocalShop.get().payments();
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
