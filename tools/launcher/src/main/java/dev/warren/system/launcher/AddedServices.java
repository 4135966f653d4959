package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Chooses the added services of a start: those of the previous start, changed by {@code --with} and {@code --without}.
 *
 * @param previous the folder of each service of the previous start by its name, in the order of their ports
 * @param members the added services of the running system, which keep their ports; empty if it is stopped
 */
public record AddedServices(Map<String, Path> previous, List<Service> members) {

    /**
     * @param build builds the service in a folder, before its description is read
     * @throws LocalException {@code NO_SUCH_SERVICE}, {@code BAD_OPTION}, {@code SERVICE_FOLDER_MISSING}, or as
     *     {@link AddedServiceReader#of}
     */
    public List<Service> choose(List<Path> with, List<String> without, Consumer<Path> build) {
        var folders = new LinkedHashMap<>(previous);
        members.forEach(it -> folders.put(it.label(), it.described().folder()));
        requireKnown(without, folders);
        folders.keySet().removeAll(without);
        List<Path> given = with.stream()
                .map(it -> it.toAbsolutePath().normalize())
                .distinct()
                .toList();
        for (Path folder : given) {
            build.accept(folder);
            String name = DescribedService.in(folder).participant().name();
            if (without.contains(name)) {
                throw new LocalException(
                        "BAD_OPTION", "--with %s and --without %s name the same service".formatted(folder, name));
            }
            // The service has moved.
            folders.computeIfPresent(name, (same, earlier) -> given.contains(earlier) ? earlier : folder);
        }
        folders.forEach(AddedServices::requireFolder);
        List<Service> kept = members.stream()
                .filter(it -> folders.containsKey(it.label())
                        && Files.isDirectory(it.described().folder()))
                .toList();
        var read = new ArrayList<>(folders.values());
        kept.forEach(it -> read.remove(it.described().folder()));
        read.stream().filter(it -> !given.contains(it)).forEach(build);
        read.addAll(given);
        return read(kept, read.stream().distinct().toList());
    }

    private static void requireKnown(List<String> names, Map<String, Path> folders) {
        for (String name : names) {
            if (!folders.containsKey(name)) {
                throw new LocalException(
                        "NO_SUCH_SERVICE",
                        "--without must name an added service, but was %s. This shop has %s."
                                .formatted(name, folders.isEmpty() ? "none" : String.join(", ", folders.keySet())));
            }
        }
    }

    /** @throws LocalException {@code SERVICE_FOLDER_MISSING} */
    public static void requireFolder(String name, Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new LocalException(
                    "SERVICE_FOLDER_MISSING",
                    ("the service %s belongs to this shop, but its folder %s does not exist. Name its new place with"
                                    + " ./warren up --with FOLDER, or remove it with ./warren up --without %1$s")
                            .formatted(name, folder));
        }
    }

    /**
     * Returns the earlier services and those of these folders, whose descriptions are read anew.
     *
     * @throws LocalException {@code NOT_BUILT} if the jar of one is missing, or as {@link AddedServiceReader#of}
     */
    public static List<Service> read(List<Service> earlier, List<Path> folders) {
        List<Service> all = AddedServiceReader.of(earlier, folders);
        all.stream()
                .filter(it -> it.described().isOfEngine())
                .filter(it -> folders.stream()
                        .anyMatch(folder -> folder.toAbsolutePath()
                                .normalize()
                                .equals(it.described().folder())))
                .forEach(it -> Home.here().program(it).built());
        return all;
    }
}
