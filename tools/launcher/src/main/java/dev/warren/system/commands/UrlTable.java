package dev.warren.system.commands;

import dev.warren.fixtures.EarlyStart;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The addresses that {@code up} prints at its end. */
record UrlTable(Home home, State state) {

    @Override
    public String toString() {
        Map<String, String> rows = new LinkedHashMap<>();

        state.instances()
                .forEach(instance ->
                        rows.put(instance.label(), state.url(state.run(instance).port()) + whence(instance.service())));
        rows.put(
                "broker management",
                state.broker().managementUrl() + "  "
                        + home.brokerSignIn(state.broker().managementUser()));
        state.broker()
                .peers()
                .forEach(peer -> rows.put(peer.label(), peer.managementUrl() + "  AMQP on port " + peer.port()));
        rows.put(
                "mail sink",
                state.mail().url() + "  SMTP on port " + state.mail().smtpPort());
        if (new StripePart(home).isWanted()) {
            rows.put(StripePart.NAME, new StripePart(home).url() + "  act as the customer or the bank");
        }
        if (state.tls()) {
            rows.put(
                    "CA certificate",
                    home.certificates().authority()
                            + "  use it with curl --cacert FILE, or import it into your browser");
        }
        if (state.secured()) {
            rows.put("tokens", "./warren token --operator, --support NAME, --listener NAME or --user ID");
        }
        Path kept = EarlyStart.keptPorts(home.local());
        if (Files.exists(kept)) {
            rows.put(
                    "moved ports",
                    "the usual ones were in use; to try them again, delete %s after ./warren down"
                            .formatted(home.project().relativize(kept)));
        }
        return rows.entrySet().stream()
                .map(row -> "  %-22s %s".formatted(row.getKey(), row.getValue()))
                .collect(Collectors.joining("\n", "", next()));
    }

    private String next() {
        String first = new StripePart(home).isWanted()
                ? "place sample orders on the live page"
                : "./warren demo places nine sample orders";
        return ("%n%nThe live page: %s/%nNext: %s; ./warren help lists the commands; ./warren down"
                        + " stops everything.")
                .formatted(state.url(Service.ORDER), first);
    }

    private static String whence(Service service) {
        return service.isAdded() ? "  from " + service.described().folder() : "";
    }
}
