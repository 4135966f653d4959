package dev.warren.system.launcher;

import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitAdminException;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.launcher.State.BrokerKind;
import dev.warren.system.topology.Listeners;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** Brokers that were there before us, and how one is admitted to them. */
public record ForeignBroker(Home home, Map<String, String> environment) {
    static final String URI_SETTING = "WARREN_AMQP_URI";

    private static final String ADMIN_SETTING = "WARREN_AMQP_ADMIN_URI";

    public boolean isNamed() {
        return environment.containsKey(URI_SETTING);
    }

    /** @throws LocalException that says which setting is wrong: {@code BROKER_URI}, {@code BROKER_ADMIN_URI}, {@code BROKER_UNREACHABLE} */
    Broker named() {
        return take(BrokerKind.NAMED, namedAccess());
    }

    private Access namedAccess() {
        URI uri = uri(URI_SETTING, "BROKER_URI", "amqp://host:5672");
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
        return admitted(uri.getHost(), port, namedAdmin());
    }

    /**
     * The one on the usual port, if it admits guest, or whom the setting names.
     *
     * @throws LocalException {@code BROKER_ADMIN_URI} when somebody is named there who is not admitted
     */
    Optional<Broker> found() {
        return foundAccess().map(it -> take(BrokerKind.FOUND, it));
    }

    /** Returns the administrator of the named or the found broker, and stores nothing. */
    Optional<RabbitAdmin> administrator() {
        return (isNamed() ? Optional.of(namedAccess()) : foundAccess()).map(Access::admin);
    }

    private Optional<Access> foundAccess() {
        int port = BrokerPorts.USUAL.amqp();
        if (!Ports.answers(port)) {
            return Optional.empty();
        }
        if (environment.containsKey(ADMIN_SETTING)) {
            return Optional.of(admitted("127.0.0.1", port, namedAdmin()));
        }
        var guest = new RabbitAdmin(URI.create(BrokerPorts.USUAL.managementUrl()), "guest", "guest");
        return guest.admitsUs() ? Optional.of(admitted("127.0.0.1", port, guest)) : Optional.empty();
    }

    /** Of the named broker, which need not have anything to do with {@code up}. */
    public Listeners listeners() {
        URI amqp = uri(URI_SETTING, "BROKER_URI", "amqp://host:5672");
        if (amqp.getHost() == null || !environment.containsKey(ADMIN_SETTING)) {
            throw new LocalException(
                    "BROKER_URI",
                    ("%s must have the form amqp://host:5672, and %s must have the form"
                                    + " http://user:password@host:15672")
                            .formatted(URI_SETTING, ADMIN_SETTING));
        }
        RabbitAdmin admin = namedAdmin();
        var broker = admin.connections(amqp.getHost(), amqp.getPort(), BrokerPart.VHOST);
        if ("amqps".equals(amqp.getScheme())) {
            broker.setSocketFactory(SSLSocketFactory.getDefault());
            broker.enableHostnameVerification();
        }
        return new Listeners(admin, broker);
    }

    private RabbitAdmin namedAdmin() {
        return RabbitAdmin.of(uri(ADMIN_SETTING, "BROKER_ADMIN_URI", "http://user:password@host:15672"));
    }

    /** What is no URI is not repeated: it may hold a password. */
    private URI uri(String setting, String code, String form) {
        try {
            return URI.create(environment.get(setting));
        } catch (IllegalArgumentException e) {
            throw new LocalException(
                    code,
                    setting + " must have the form " + form
                            + " but is not a valid URI. Percent-encode special characters in the"
                            + " password, for example %40 for @.");
        }
    }

    private static Access admitted(String host, int port, RabbitAdmin admin) {
        try {
            admin.version();
        } catch (RabbitAdminException e) {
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
        RabbitAdmin admin = access.admin();
        home.keepSecret(BrokerPart.ADMIN_SECRET, admin.password());
        return Broker.of(kind, access.host(), access.port(), admin, null);
    }

    private record Access(String host, int port, RabbitAdmin admin) {}
}
