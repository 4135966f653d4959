package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementException;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.launcher.State.BrokerKind;
import dev.warren.system.shop.NamedBroker;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** Finds and logs in to a broker that the launcher did not start. */
public record ForeignBroker(Home home, Map<String, String> environment) {
    static final String URI_SETTING = NamedBroker.URI_SETTING;

    private static final String ADMIN_SETTING = NamedBroker.ADMIN_SETTING;

    public boolean isNamed() {
        return new NamedBroker(environment).isNamed();
    }

    /**
     * @throws LocalException that names the wrong setting: {@code BROKER_URI}, {@code BROKER_ADMIN_URI},
     *     {@code BROKER_UNREACHABLE}
     */
    Broker named() {
        return take(BrokerKind.NAMED, namedAccess());
    }

    private Access namedAccess() {
        URI uri = new NamedBroker(environment).uri();
        if (!"amqp".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new LocalException(
                    "BROKER_URI",
                    "%s must have the form amqp://host:5672 but has the scheme %s and the host %s"
                            .formatted(URI_SETTING, uri.getScheme(), uri.getHost()));
        }
        if (!environment.containsKey(ADMIN_SETTING)) {
            throw new LocalException(
                    "BROKER_ADMIN_URI",
                    ("%s points to a broker at %s, and Warren must import its definitions there. Set"
                                    + " %s to the broker's management API, in the form"
                                    + " http://user:password@host:15672")
                            .formatted(URI_SETTING, uri.getHost(), ADMIN_SETTING));
        }
        int port = uri.getPort() < 0 ? BrokerPorts.USUAL.amqp() : uri.getPort();
        if (!Ports.answers(uri.getHost(), port)) {
            throw new LocalException(
                    "BROKER_UNREACHABLE",
                    "cannot connect to the broker at " + uri.getHost() + ":" + port + ". Check " + URI_SETTING
                            + " and that the broker is running.");
        }
        return admitted(uri.getHost(), port, new NamedBroker(environment).admin());
    }

    /**
     * Returns the broker on the default port, if it accepts the configured administrator, or accepts the user guest
     * and does not serve another checkout.
     *
     * @throws LocalException {@code BROKER_ADMIN_URI} if it refuses the configured administrator
     */
    Optional<Broker> found() {
        return foundAccess().map(it -> take(BrokerKind.FOUND, it));
    }

    /** Returns the administrator of the named or the found broker, and stores nothing. */
    Optional<ManagementApi> administrator() {
        return (isNamed() ? Optional.of(namedAccess()) : foundAccess()).map(Access::admin);
    }

    private Optional<Access> foundAccess() {
        int port = BrokerPorts.USUAL.amqp();
        if (!Ports.answers(port)) {
            return Optional.empty();
        }
        if (environment.containsKey(ADMIN_SETTING)) {
            return Optional.of(admitted("127.0.0.1", port, new NamedBroker(environment).admin()));
        }
        var guest = new ManagementApi(URI.create(BrokerPorts.USUAL.managementUrl()), "guest", "guest");
        return guest.admitsUs() && !servesAnotherCheckout(guest)
                ? Optional.of(admitted("127.0.0.1", port, guest))
                : Optional.empty();
    }

    /** The virtual host's queues belong to this checkout only if its last start has stored that broker's password. */
    boolean servesAnotherCheckout(ManagementApi admin) {
        boolean wasUsedHere = home.hasSecret(BrokerPart.ADMIN_SECRET)
                && home.secret(BrokerPart.ADMIN_SECRET).equals(admin.password());
        return !wasUsedHere && UsedVhost.find(admin, BrokerPart.VHOST).isPresent();
    }

    private static Access admitted(String host, int port, ManagementApi admin) {
        try {
            admin.version();
        } catch (ManagementException e) {
            throw new LocalException(
                    "BROKER_ADMIN_URI",
                    "%s points to the management API at %s, which %s"
                            .formatted(
                                    ADMIN_SETTING,
                                    admin.uri(),
                                    e.status() == 0
                                            ? "is unreachable"
                                            : "rejected the user " + admin.user() + " with status " + e.status()
                                                    + ". Check the user name and password."),
                    e);
        }
        return new Access(host, port, admin);
    }

    private Broker take(BrokerKind kind, Access access) {
        ManagementApi admin = access.admin();
        home.keepSecret(BrokerPart.ADMIN_SECRET, admin.password());
        return Broker.of(kind, access.host(), access.port(), admin, null);
    }

    private record Access(String host, int port, ManagementApi admin) {}
}
