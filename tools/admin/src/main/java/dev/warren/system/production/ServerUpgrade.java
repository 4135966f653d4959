package dev.warren.system.production;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.messaging.database.Sql;
import dev.warren.orders.upgrade.UpgradeCheck;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The main class of the container {@code upgrade-check}, which runs order-service's {@link UpgradeCheck}. */
public final class ServerUpgrade {

    private static final String NO_SUCH_DATABASE = "3D000";

    private ServerUpgrade() {}

    /**
     * Standard input has the settings, because a restore checks those of the backup before it puts them in place.
     *
     * @param arguments the folder of passwords
     */
    public static void main(String[] arguments) throws IOException {
        Path settings = Files.createTempFile("settings-", ".conf");
        Files.copy(System.in, settings, StandardCopyOption.REPLACE_EXISTING);
        var orders = new PGSimpleDataSource();
        orders.setURL("jdbc:postgresql://postgres:5432/orders");
        orders.setUser("postgres");
        orders.setPassword(new Passwords(Path.of(arguments[0])).get("postgres/POSTGRES_PASSWORD"));
        try {
            requireSettings(SettingsFile.read(settings), orders);
        } catch (LocalException refused) {
            System.err.println(refused.getMessage());
            System.exit(1);
        }
    }

    /** @throws LocalException {@code UPGRADE_REFUSED} or {@code NOT_REACHED} */
    static void requireSettings(SettingsFile settings, DataSource orders) {
        Map<String, String> variables = settings.general();
        variables.putAll(settings.onlyFor(Service.ORDER.label()));
        List<String> problems;
        try {
            problems = Sql.transact(orders, UpgradeCheck.of(true, variables)::problems);
        } catch (SQLException e) {
            // A first start that failed may have left a server without databases.
            if (NO_SUCH_DATABASE.equals(e.getSQLState())) {
                return;
            }
            throw new LocalException(
                    "NOT_REACHED", "cannot read the database of order-service: " + Failures.reason(e), e);
        }
        if (!problems.isEmpty()) {
            throw new LocalException(
                    "UPGRADE_REFUSED",
                    "no service was started or replaced. Add to %s, and run the command again:\n- %s"
                            .formatted(SettingsFile.NAME, String.join("\n- ", problems)));
        }
    }
}
