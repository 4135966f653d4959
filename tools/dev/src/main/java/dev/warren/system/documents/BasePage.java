package dev.warren.system.documents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads the hand-written part of a generated page. */
final class BasePage {

    private BasePage() {}

    static String read(String resource) throws IOException {
        try (var base = BasePage.class.getResourceAsStream(resource)) {
            return new String(base.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
