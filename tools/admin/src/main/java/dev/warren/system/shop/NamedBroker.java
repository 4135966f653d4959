package dev.warren.system.shop;

import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.topology.Listeners;
import dev.warren.system.topology.SystemTopology;
import java.net.URI;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;

/** The broker that the environment names, if any. */
public record NamedBroker(Map<String, String> environment) {
    public static final String URI_SETTING = "WARREN_AMQP_URI";
    public static final String ADMIN_SETTING = "WARREN_AMQP_ADMIN_URI";

    public boolean isNamed() {
        return environment.containsKey(URI_SETTING);
    }

    public URI uri() {
        return uri(URI_SETTING, "BROKER_URI", "amqp://host:5672");
    }

    public ManagementApi admin() {
        return ManagementApi.of(uri(ADMIN_SETTING, "BROKER_ADMIN_URI", "http://user:password@host:15672"));
    }

    public Listeners listeners() {
        URI amqp = uri();
        if (amqp.getHost() == null || !environment.containsKey(ADMIN_SETTING)) {
            throw new LocalException(
                    "BROKER_URI",
                    ("%s must have the form amqp://host:5672, and %s must have the form"
                                    + " http://user:password@host:15672")
                            .formatted(URI_SETTING, ADMIN_SETTING));
        }
        ManagementApi admin = admin();
        var broker = admin.connections(amqp.getHost(), amqp.getPort(), SystemTopology.VHOST);
        if ("amqps".equals(amqp.getScheme())) {
            broker.setSocketFactory(SSLSocketFactory.getDefault());
            broker.enableHostnameVerification();
        }
        return new Listeners(admin, broker);
    }

    /** An invalid value is not shown, because it may contain a password. */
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
}
