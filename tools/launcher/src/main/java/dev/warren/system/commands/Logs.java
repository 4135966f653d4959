package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.launcher.Instance;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The logs of several instances, read as one in the order of time; at the same moment the instances come by their labels. For one thread. */
final class Logs implements AutoCloseable {

    private static final String SUFFIX = ".log";

    private final List<LogFile> files;

    private Logs(List<LogFile> files) {
        this.files = files;
    }

    /**
     * The logs in a folder.
     *
     * @param whose a service, for all of its instances, or the label of one instance; null for every service
     * @param wanted an ASCII text, without which an entry may be left out; null to read every line
     * @throws LocalException {@code NO_SUCH_SERVICE}, {@code NO_LOGS}
     */
    static Logs in(Path folder, List<Service> services, @Nullable String whose, @Nullable String wanted) {
        if (whose != null && Instance.of(whose, services).isEmpty()) {
            throw new LocalException(
                    "NO_SUCH_SERVICE",
                    "unknown service %s. Specify one of %s, or an instance such as payment-service-2."
                            .formatted(
                                    whose, services.stream().map(Service::label).toList()));
        }
        var files = labels(folder, services).stream()
                .filter(label -> whose == null
                        || label.equals(whose)
                        || Instance.of(label, services)
                                .orElseThrow()
                                .service()
                                .label()
                                .equals(whose))
                .map(label -> new LogFile(folder.resolve(label + SUFFIX), label, wanted))
                .toList();
        if (files.isEmpty()) {
            throw new LocalException(
                    "NO_LOGS",
                    "%s contains no log of %s. To start the services, run ./warren up"
                            .formatted(folder, whose == null ? "any service" : whose));
        }
        return new Logs(files);
    }

    /** The logs of the shop's own services, of which there may be none. */
    static Logs ofShop(Path folder) {
        return new Logs(labels(folder, Service.ALL).stream()
                .map(label -> new LogFile(folder.resolve(label + SUFFIX), label, null))
                .toList());
    }

    private static List<String> labels(Path folder, List<Service> services) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .map(name -> name.replaceFirst("\\.\\d+$", ""))
                    .distinct()
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(label -> Instance.of(label, services).isPresent())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new LocalException("LOG_UNREADABLE", folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the earliest unread line; empty if there is none for now. */
    Optional<LogLine> next() {
        return files.stream()
                .filter(file -> file.peek().isPresent())
                .min(Comparator.comparing(file -> file.peek().orElseThrow().at()))
                .map(LogFile::take);
    }

    /** Whether there is a line to take. */
    boolean hasNext() {
        return files.stream().anyMatch(file -> file.peek().isPresent());
    }

    @Override
    public void close() {
        files.forEach(LogFile::close);
    }

    /**
     * A line of a log.
     *
     * @param at when its entry was written; the earliest possible time for output that precedes the log's first entry
     * @param hasTime whether it begins with that time, and so begins an entry
     */
    record LogLine(LocalDateTime at, String instance, String text, boolean hasTime) {

        private static final int TIME = "2026-11-21T20:51:47.123".length();

        /** The line that follows upon another of the same log, which is null for the first. */
        static LogLine after(@Nullable LogLine before, String instance, String text) {
            Optional<LocalDateTime> at = time(text);
            if (at.isPresent()) {
                return new LogLine(at.get(), instance, text, true);
            }
            return new LogLine(before == null ? LocalDateTime.MIN : before.at, instance, text, false);
        }

        private static Optional<LocalDateTime> time(String text) {
            if (text.length() < TIME || text.charAt(4) != '-') {
                return Optional.empty();
            }
            try {
                // Logback's own format is 2026-11-21 20:51:47,123.
                return Optional.of(LocalDateTime.parse(
                        text.substring(0, TIME).replace(' ', 'T').replace(',', '.')));
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }
    }
}
