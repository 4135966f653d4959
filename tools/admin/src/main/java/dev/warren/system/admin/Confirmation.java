package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** Asks before a command does something that cannot be undone. */
@NullMarked
public final class Confirmation {

    private Confirmation() {}

    /** @throws LocalException {@code NOT_CONFIRMED} with the given message, unless the answer is yes */
    public static void require(String question, String refusal) throws IOException {
        System.out.printf("%s [y/N] ", question).flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (answer == null) {
            System.out.println();
        }
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new LocalException("NOT_CONFIRMED", refusal);
        }
    }
}
