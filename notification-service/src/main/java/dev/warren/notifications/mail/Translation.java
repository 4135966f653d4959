package dev.warren.notifications.mail;

import dev.warren.notifications.domain.Topic;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * All templates of one language, by their file names.
 *
 * @param hasRefusalPhrases false for a folder with its own cancellation but no refusal, which would otherwise mix two
 *     languages
 */
record Translation(Map<String, TextTemplate> templates, boolean hasRefusalPhrases) {

    /** @param folder on the class path */
    static Translation bundled(String folder) {
        var texts = new HashMap<String, String>();
        TemplateFiles.names().forEach(file -> texts.put(file, resource(folder + file)));
        return new Translation(Map.of(), true).with(texts);
    }

    private static String resource(String path) {
        try (InputStream resource = Translation.class.getResourceAsStream(path)) {
            return new String(Objects.requireNonNull(resource, path).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read from the class path", e);
        }
    }

    /** @param own the texts that replace templates, by their file names */
    Translation with(Map<String, String> own) {
        var all = new HashMap<>(templates);
        // The phrase for one refusal code would take precedence over the general phrase of another language.
        all.keySet().retainAll(TemplateFiles.names());
        own.forEach((file, text) ->
                all.put(file, TextTemplate.of(text, Objects.requireNonNull(TemplateFiles.placeholders(file)))));
        return new Translation(
                Map.copyOf(all),
                own.keySet().stream().anyMatch(Phrase::isRefusalFile)
                        || (hasRefusalPhrases
                                && own.keySet().stream().noneMatch(Translation::wordsCancellationByStaff)));
    }

    private static boolean wordsCancellationByStaff(String file) {
        return file.equals(Phrase.BY_STAFF.file())
                || file.equals(Phrase.REFUND.file())
                || file.startsWith(Topic.Kind.ORDER_CANCELLED + ".");
    }

    boolean has(String file) {
        return templates.containsKey(file);
    }

    TextTemplate get(String file) {
        return Objects.requireNonNull(templates.get(file), file);
    }
}
