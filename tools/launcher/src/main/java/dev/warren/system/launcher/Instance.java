package dev.warren.system.launcher;

import dev.warren.system.shop.Service;
import java.util.List;
import java.util.Optional;

/**
 * One of the instances of a service: the first has the service's own port and name, further ones have free ports and a number.
 *
 * @param number from 1
 */
public record Instance(Service service, int number) {

    /** Returns the instance with this label, if it belongs to one of these services. */
    public static Optional<Instance> of(String label, List<Service> services) {
        return services.stream()
                .filter(service -> service.hasInstanceNamed(label))
                .map(service -> new Instance(
                        service,
                        label.equals(service.label())
                                ? 1
                                : Integer.parseInt(
                                        label.substring(service.label().length() + 1))))
                .findFirst();
    }

    /** The name of its log and of its entry in the state file: {@code payment-service}, {@code payment-service-2}. */
    public String label() {
        return isFirst() ? service.label() : service.label() + "-" + number;
    }

    boolean isFirst() {
        return number == 1;
    }
}
