package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Numbers in texts are the same everywhere: {@code %s} takes them as they are, {@code %d} and its like ask for the machine's language. */
@Tag("slow")
class PlainFormatsTest {

    private static final String LITERAL = "(?:\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]|\\\\.)*\"|\\s*\\+\\s*)+";

    /** A text that is formatted with no {@code Locale} beside it. */
    private static final Pattern FORMATTED =
            Pattern.compile("(" + LITERAL + ")\\s*\\.formatted\\(|(?:\\bformat|printf)\\(\\s*(" + LITERAL + ")");

    private static final Pattern LOCALIZED =
            Pattern.compile("(?<!%)(?:%%)*%(?:\\d+\\$)?[-#+ 0,(]*\\d*(?:\\.\\d+)?[defgtT]");

    @Test
    void no_text_asks_for_the_digits_of_the_machines_language() throws IOException {
        assertThat(localized("\"%d of %s\".formatted(1, 2); out.printf(\"%,.1f\", 3); \"100 %% done %s\".formatted(4)"))
                .hasSize(2);
        for (Path file : Sources.ofProduct()) {
            assertThat(localized(Files.readString(file))).as(file.toString()).isEmpty();
        }
    }

    private static List<String> localized(String source) {
        return FORMATTED
                .matcher(source)
                .results()
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .filter(text -> LOCALIZED.matcher(text).find())
                .toList();
    }
}
