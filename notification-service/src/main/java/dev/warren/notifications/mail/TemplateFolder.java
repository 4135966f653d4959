package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import dev.warren.events.OrderEvent;
import io.micronaut.context.exceptions.ConfigurationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and checks the shop's own email templates. */
record TemplateFolder(Path folder) {

    private static final Logger log = LoggerFactory.getLogger(TemplateFolder.class);

    private static final int LARGEST_FILE = 256 * 1024;

    /** What editors, file managers, Git and a mounted ConfigMap put beside the templates. */
    private static final Pattern IGNORED =
            Pattern.compile("(?i)[.#].*|.*(~|\\.bak|\\.orig)|readme.*|thumbs\\.db|desktop\\.ini");

    /** Also matches mistakes such as {@code {orderId}}, {@code { name }} and {@code {{name}}}, but no rule of CSS. */
    private static final Pattern LIKE_PLACEHOLDER = Pattern.compile("\\{{1,3}\\h*+[\\p{L}_][\\p{L}\\w.\\h-]*+}{1,3}");

    /**
     * The text of each file by its name.
     *
     * @param subfolders by their locale
     */
    record Texts(Map<String, String> top, Map<String, Map<String, String>> subfolders) {}

    /** @throws ConfigurationException with the first file that cannot be used */
    Texts read() {
        if (!Files.isDirectory(folder)) {
            throw refusal(folder, "is not a folder. Name the folder that contains your templates");
        }
        List<Path> entries = entries(folder);
        // Docker mounts an empty folder in place of one whose path is wrong.
        if (entries.isEmpty()) {
            throw refusal(folder, "contains no template. Add one, or remove the setting");
        }
        var files = new ArrayList<Path>();
        var subfolders = new TreeMap<String, Map<String, String>>();
        for (Path entry : entries) {
            String name = entry.getFileName().toString();
            if (!Files.isDirectory(entry)) {
                files.add(entry);
            } else if (name.matches(OrderEvent.LOCALE)) {
                subfolders.put(name, read(entry, entries(entry)));
            } else {
                throw refusal(entry, "is not a language's folder. Remove it, or give it a name such as de or pt-BR");
            }
        }
        return new Texts(read(folder, files), subfolders);
    }

    private static Map<String, String> read(Path parent, List<Path> files) {
        var texts = new TreeMap<String, String>();
        for (Path file : files) {
            String name = file.getFileName().toString();
            Set<String> known = TemplateFiles.placeholders(name);
            if (known == null) {
                throw refusal(
                        file,
                        "is not a template. Remove it, or give it one of these names: "
                                + String.join(", ", TemplateFiles.names()) + ", " + Phrase.refusalFile("CODE"));
            }
            String text = text(file);
            requireKnownPlaceholders(file, text, known);
            requireContent(file, text);
            texts.put(name, text);
        }
        log.info("These email templates come from {}: {}", parent.toAbsolutePath(), String.join(", ", texts.keySet()));
        return texts;
    }

    private static List<Path> entries(Path parent) {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(
                            it -> !IGNORED.matcher(it.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unreadable(parent, e);
        }
    }

    private static String text(Path file) {
        try (var bytes = BOMInputStream.builder()
                .setPath(file)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            long size = Files.size(file);
            if (size > LARGEST_FILE) {
                throw refusal(
                        file,
                        "has %s bytes, but the limit is %s. Link to images instead of embedding them"
                                .formatted(size, LARGEST_FILE));
            }
            String text = Charsets.toCharset(bytes.getBOMCharsetName(), StandardCharsets.UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.readAllBytes()))
                    .toString();
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            return text.replaceFirst("^\uFEFF+", "").replaceAll("\r+\n|\r", "\n");
        } catch (CharacterCodingException e) {
            throw refusal(file, "is not UTF-8 text. Save it as UTF-8");
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static void requireKnownPlaceholders(Path file, String text, Set<String> known) {
        List<String> allowed = known.stream().sorted().map("{%s}"::formatted).toList();
        String unknown = LIKE_PLACEHOLDER
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(it -> !allowed.contains(it))
                .distinct()
                .collect(joining(", "));
        if (!unknown.isEmpty()) {
            throw refusal(file, "contains %s, but may use only %s".formatted(unknown, String.join(", ", allowed)));
        }
    }

    private static void requireContent(Path file, String text) {
        String name = file.getFileName().toString();
        if (text.isBlank() && !name.startsWith("phrase-")) {
            throw refusal(file, "is empty. Remove it to use the bundled template");
        }
        if (name.endsWith(".subject.txt") && text.strip().contains("\n")) {
            throw refusal(file, "has several lines, but a subject must have one");
        }
        if (name.equals(TemplateFiles.LAYOUT) && !text.contains("{content}")) {
            throw refusal(file, "lacks {content}. Put it where each email's HTML belongs");
        }
    }

    private static ConfigurationException unreadable(Path path, IOException cause) {
        return refusal(path, "cannot be read (%s). Check it and its permissions".formatted(cause));
    }

    private static ConfigurationException refusal(Path path, String reason) {
        return new ConfigurationException(
                "notifications.templates cannot be used, because %s %s".formatted(path.toAbsolutePath(), reason));
    }
}
