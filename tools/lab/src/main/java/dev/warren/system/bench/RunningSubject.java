package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import dev.warren.orders.upgrade.UpgradeCheck;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.LocalTokens;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.SecretFile;
import dev.warren.system.shop.Service;
import java.util.Optional;

/** Describes the system that {@code ./warren up} has started, for a measurement. */
final class RunningSubject {

    private RunningSubject() {}

    /**
     * @param setting empty to choose the live setting if the system has its parts
     * @throws LocalException {@code NOT_RUNNING}, or {@code BAD_OPTION} if the system lacks a part of the chosen setting
     */
    static Subject of(Home home, Optional<Setting> setting) {
        Running system = Running.in(home);
        Optional<LiveShop> shop = setting.equals(Optional.of(Setting.ENGINE)) ? Optional.empty() : shop(home, system);
        if (shop.isEmpty() ? setting.equals(Optional.of(Setting.LIVE)) : !customersMayOrder(home)) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--setting live with --running needs a system that was started with ORDERS_APPROVALS=stock"
                            + " ORDERS_BACKEND_ONLY=false ./warren up --secure --stripe --with examples/stock");
        }
        return new Subject(
                system.orders(),
                system.token(),
                system.users(),
                shop,
                system.live(),
                system.pids(),
                Subject.DEFAULT_METRICS_AGE);
    }

    private static boolean customersMayOrder(Home home) {
        LaunchSettings settings = LaunchSettings.read(home).orElse(LaunchSettings.NONE);
        return "false".equalsIgnoreCase(settings.values().get(UpgradeCheck.BACKEND_ONLY));
    }

    private static Optional<LiveShop> shop(Home home, Running system) {
        var stripe = new StripePart(home);
        if (system.token().isEmpty() || !stripe.isWanted()) {
            return Optional.empty();
        }
        return system.services().stream()
                .filter(service -> service.label().equals(WithStock.NAME))
                .findFirst()
                .map(stock -> new LiveShop(
                        SecretFile.signer(new LocalTokens(home).secretFile()),
                        system.edge(Service.ORDER),
                        system.edge(stock),
                        new Edge(stripe.url())));
    }
}
