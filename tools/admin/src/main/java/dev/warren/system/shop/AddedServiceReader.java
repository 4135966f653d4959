package dev.warren.system.shop;

import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the descriptions of added services, and checks that each fits the others. */
public final class AddedServiceReader {

    /** The administrators of the broker and the database, and the other components that have a log. */
    private static final Set<String> RESERVED =
            Set.of("guest", SystemTopology.LOCAL_ADMINISTRATOR, "postgres", "mail-sink");

    private final List<Service> guests;

    private AddedServiceReader(List<Service> before) {
        guests = new ArrayList<>(before);
    }

    /**
     * Returns the earlier services and those in these folders, whose descriptions are read again.
     *
     * @throws LocalException as {@link DescribedService#in}; {@code NAME_TAKEN}, {@code NOBODY_SAYS}
     */
    public static List<Service> of(List<Service> before, List<Path> folders) {
        if (folders.isEmpty()) {
            return before;
        }
        var all = new AddedServiceReader(before);
        folders.forEach(
                folder -> all.add(DescribedService.in(folder.toAbsolutePath().normalize())));
        all.requirePublished();
        return all.guests;
    }

    /** Returns the services in these folders, for a system without other added services. */
    public static List<DescribedService> in(List<Path> folders) {
        return of(List.of(), folders).stream().map(Service::described).toList();
    }

    /** Returns the service in each folder inside this one, in the order of their names. */
    public static List<Service> inSubfolders(Path parent) {
        try (Stream<Path> inside = Files.list(parent)) {
            return of(
                    List.of(),
                    inside.filter(Files::isDirectory)
                            .filter(it -> !String.valueOf(it.getFileName()).startsWith("."))
                            .sorted()
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(DescribedService described) {
        Optional<Service> before = guests.stream()
                .filter(guest -> guest.described().folder().equals(described.folder()))
                .findFirst();
        String name = described.participant().name();
        if (before.isPresent() && !before.get().label().equals(name)) {
            throw new LocalException(
                    "STILL_RUNNING",
                    "the service in %s was started as %s, but is now named %s. Run ./warren down first."
                            .formatted(described.folder(), before.get().label(), name));
        }
        before.ifPresent(guests::remove);
        var guest = new Service(described, before.map(Service::place).orElseGet(this::freePlace));
        requireFreeName(guest);
        guests.add(guest);
    }

    private int freePlace() {
        return IntStream.iterate(Service.ALL.size(), place -> place + 1)
                .filter(place -> guests.stream().noneMatch(guest -> guest.place() == place))
                .findFirst()
                .orElseThrow();
    }

    private void requireFreeName(Service guest) {
        Participant named = guest.described().participant();
        String holder = RESERVED.contains(named.name()) || RESERVED.contains(named.noun())
                ? "the broker, the database or the mail sink"
                : all().filter(other -> other.hasInstanceNamed(guest.label())
                                || guest.hasInstanceNamed(other.label())
                                || other.database().equals(guest.database()))
                        .map(other -> other.label() + " in " + other.described().folder())
                        .findFirst()
                        .orElse("");
        if (!holder.isEmpty()) {
            throw new LocalException(
                    "NAME_TAKEN",
                    ("the service in %s has the name %s and the event prefix %s, but one of"
                                    + " them is already used by %s. Choose a different name or prefix"
                                    + " (the key noun in service.yml).")
                            .formatted(guest.described().folder(), named.name(), named.noun(), holder));
        }
    }

    private Stream<Service> all() {
        return Stream.concat(Service.ALL.stream(), guests.stream());
    }

    private void requirePublished() {
        Set<String> published =
                SystemTopology.publishedTypes(all().map(Service::described).toList());
        for (Service guest : guests) {
            Set<String> unconsumed =
                    new TreeSet<>(guest.described().participant().consumes());
            unconsumed.removeAll(published);
            if (!unconsumed.isEmpty()) {
                throw new LocalException(
                        "NOBODY_SAYS",
                        "%s in %s consumes %s, which no service publishes. Available event types: %s"
                                .formatted(
                                        guest.label(),
                                        guest.described().folder(),
                                        String.join(", ", unconsumed),
                                        published.stream().sorted().collect(Collectors.joining(", "))));
            }
        }
    }
}
