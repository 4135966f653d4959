package dev.warren.contest;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The contest's commands on standard input and their answers on standard output, one line each. */
final class Commands {

    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private final PrintStream answers = System.out;

    /** Sends all other output to the log. */
    Commands() {
        System.setOut(System.err);
    }

    /** Returns the next command, or null at the end. Answers the questions for the JIT compiler's time itself. */
    @Nullable
    String next() throws IOException {
        String line = input.readLine();
        while ("compiled".equals(line)) {
            answer(ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
            line = input.readLine();
        }
        return line;
    }

    void answer(Object answer) {
        answers.println(answer);
    }
}
