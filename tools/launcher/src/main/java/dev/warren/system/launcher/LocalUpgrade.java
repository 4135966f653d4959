package dev.warren.system.launcher;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.orders.upgrade.UpgradeCheck;
import dev.warren.system.shop.Service;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Runs order-service's {@link UpgradeCheck} for {@code up} and {@code restart}, before they change anything. */
public record LocalUpgrade(Home home, PreviousStart previous) {

    /**
     * @param state with the options of this start
     * @param given the environment of this command
     * @throws LocalException {@code UPGRADE_REFUSED}
     */
    public void requireSettings(State state, Map<String, String> given) {
        boolean runs = Parts.of(home, given).anythingRuns(state);
        Map<String, String> environment =
                runs ? LaunchSettings.read(home).orElse(LaunchSettings.NONE).overriddenBy(given) : given;
        var database = new DatabasePart(home, environment);
        UpgradeCheck check = UpgradeCheck.of(state.secured(), environment);
        if (database.isNew() || (!database.isOursRunning() && hasPassed(check))) {
            return;
        }
        if (Files.exists(home.certificates().authority())) {
            state.trustHere(home);
        }
        boolean servicesRun = state.instances().stream().anyMatch(state::runs);
        List<String> problems;
        try {
            problems = database.read(Service.ORDER, servicesRun ? state.startedDatabase() : null, check::problems);
        } catch (SQLException e) {
            // The start may repair the database, as by renewing its certificate.
            System.out.println("order-service will check the upgrade itself, because its database cannot be read yet: "
                    + Failures.reason(e));
            return;
        }
        if (!problems.isEmpty()) {
            throw new LocalException(
                    "UPGRADE_REFUSED",
                    "nothing was changed. Run the command again with these variables:\n- "
                            + String.join("\n- ", problems));
        }
    }

    /** Returns whether the previous start proves the result, which saves an extra start of PostgreSQL. */
    private boolean hasPassed(UpgradeCheck check) {
        boolean wasNotAsked = previous.secured() && !previous.settings().contains(UpgradeCheck.BACKEND_ONLY);
        return !previous.isOfEarlierFormat() && (!check.isSecured() || check.hasBackendOnly() || wasNotAsked);
    }
}
