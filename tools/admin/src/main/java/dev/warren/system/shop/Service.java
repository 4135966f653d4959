package dev.warren.system.shop;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A service with its local port, database and colour, which follow from its position.
 *
 * @param place from 0; the project's services come first, then the added ones
 */
public record Service(DescribedService described, int place) {

    private static final List<String> COLOURS = List.of("cyan", "yellow", "green", "magenta", "blue", "red");

    /** The services that are modules of the project. */
    public static final List<Service> ALL = IntStream.range(0, SystemTopology.SERVICES.size())
            .mapToObj(place -> new Service(SystemTopology.SERVICES.get(place), place))
            .toList();

    public static final Service ORDER = named("order-service", ALL);
    public static final Service USER = named("user-service", ALL);
    public static final Service PAYMENT = named("payment-service", ALL);
    public static final Service NOTIFICATION = named("notification-service", ALL);

    public static Service named(String label, List<Service> services) {
        return services.stream()
                .filter(service -> service.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    /** Returns its name, which is also its user on the broker. */
    public String label() {
        return described.participant().name();
    }

    /** Returns the default port, which Compose uses. {@code ./warren up} can choose another. */
    public int port() {
        return SystemTopology.FIRST_PORT + place;
    }

    /** Returns the name of its database and of its role there. */
    public String database() {
        return described.database();
    }

    /** Returns its colour in a terminal. */
    public String colour() {
        return COLOURS.get(place % COLOURS.size());
    }

    /** Returns whether {@code --with} has added it. */
    @JsonIgnore
    public boolean isAdded() {
        return !ALL.contains(this);
    }

    /** Returns whether this is the name of one of its instances: its own, or its own with a number. */
    public boolean hasInstanceNamed(String name) {
        return name.matches(label() + "(-[1-9]\\d{0,2})?");
    }

    /** Returns the registry's name for an instance on this port. */
    public String at(int instancePort) {
        return label() + "@" + instancePort;
    }

    /** The variable that names a database elsewhere, such as WARREN_JDBC_URL_ORDERS. */
    public String databaseVariable() {
        return "WARREN_JDBC_URL_" + database().toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
