package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A contestant's JVM, which reads commands from standard input and answers on standard output, one line each. */
final class ContestantProcess implements AutoCloseable {

    private static final List<String> JVM_FLAGS = List.of("-Xmx512m", "--enable-native-access=ALL-UNNAMED");

    private final String name;
    private final Path log;
    private final Process process;
    private final PrintStream commands;
    private final BufferedReader answers;

    ContestantProcess(String name, List<String> arguments, Map<String, String> environment, Path log)
            throws IOException {
        this.name = name;
        this.log = log;
        var command = Jvm.command(JVM_FLAGS);
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    String name() {
        return name;
    }

    /** Returns how long the JIT compiler has been busy, including the time that it waited for a processor. */
    Duration compilationTime() throws IOException {
        send("compiled");
        return Duration.ofMillis(Long.parseLong(awaitAnswer()));
    }

    long pid() {
        return process.pid();
    }

    void send(String command) {
        commands.println(command);
    }

    /** @throws LocalException {@code CONTESTANT_FAILED} if the process exits instead of answering */
    String awaitAnswer() throws IOException {
        String answer = answers.readLine();
        if (answer == null) {
            throw new LocalException("CONTESTANT_FAILED", "%s has exited; see %s".formatted(name, log));
        }
        return answer;
    }

    /** A contestant exits at the end of its input. */
    @Override
    public void close() {
        commands.close();
        if (!Await.until(Duration.ofSeconds(20), () -> !process.isAlive())) {
            process.destroyForcibly();
        }
    }
}
