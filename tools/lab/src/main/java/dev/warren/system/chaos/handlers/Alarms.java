package dev.warren.system.chaos.handlers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;

/** A file to which an instance appends a line when its health begins or ceases to report a gap. */
record Alarms(Path file) {

    private static final String ENDED = "ended";

    static Alarms in(Path folder) {
        return new Alarms(folder.resolve("alarms.log"));
    }

    void raise(String report) throws IOException {
        String line = ProcessHandle.current().pid() + " " + report.replace('\n', ' ') + "\n";
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void end() throws IOException {
        raise(ENDED);
    }

    /** Returns all alarms so far, oldest first. */
    List<String> raised() {
        return lines().stream().filter(it -> !it.endsWith(" " + ENDED)).toList();
    }

    /** Returns whether a running instance reports a gap. */
    boolean isAnyOn() {
        var isOn = new HashMap<Long, Boolean>();
        lines().stream()
                .map(line -> line.split(" ", 2))
                .forEach(words -> isOn.put(Long.parseLong(words[0]), !words[1].equals(ENDED)));
        return isOn.entrySet().stream()
                .anyMatch(it -> it.getValue() && ProcessHandle.of(it.getKey()).isPresent());
    }

    private List<String> lines() {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
