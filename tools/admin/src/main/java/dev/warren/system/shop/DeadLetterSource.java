package dev.warren.system.shop;

import dev.warren.internal.recovery.StoredGap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A running system whose dead letters the commands can reach. */
public interface DeadLetterSource {

    /** Returns the system of this container, or else the one that {@code ./warren up} has started. */
    static DeadLetterSource current() {
        return ToolsContainer.current()
                .map(DeadLetterSource.class::cast)
                .orElseGet(() -> LocalShop.get().deadLetters());
    }

    /** Returns every service of the system, whether it runs or not. */
    List<Service> services();

    /** Returns empty if the service does not store its dead letters as the library does. */
    Optional<DeadLetterOperations> letters(Service service);

    /** Returns the place of the gap of each added service whose dead letters are read from its database. */
    default List<StoredGap> gaps() {
        return services().stream()
                .filter(Service::isAdded)
                .flatMap(service -> letters(service).stream())
                .filter(StoredLetters.class::isInstance)
                .map(letters -> ((StoredLetters) letters).gap())
                .toList();
    }

    /** Returns the number of messages in each of these queues. */
    Map<String, Long> messages(List<String> queues);
}
