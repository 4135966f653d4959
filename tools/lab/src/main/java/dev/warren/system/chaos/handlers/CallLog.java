package dev.warren.system.chaos.handlers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;

/**
 * A file to which both instances append a line for each call of a handler. It survives rollbacks and crashes, so it also
 * serves as the outside system that the non-transactional handler calls.
 */
record CallLog(Path file) {

    record Call(Job job, long attempt, UUID messageId, Behavior behavior) {}

    static CallLog in(Path folder) {
        return new CallLog(folder.resolve("calls.log"));
    }

    void append(Call call) {
        String line = "%s %s %s %s %s\n"
                .formatted(
                        call.job().message(), call.job().handler(), call.attempt(), call.messageId(), call.behavior());
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long size() {
        return file.toFile().length();
    }

    List<Call> read() throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split(" ", -1))
                .map(words -> new Call(
                        new Job(Long.parseLong(words[0]), HandlerKind.valueOf(words[1])),
                        Long.parseLong(words[2]),
                        UUID.fromString(words[3]),
                        Behavior.valueOf(words[4])))
                .toList();
    }
}
