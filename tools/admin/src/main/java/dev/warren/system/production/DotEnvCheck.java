package dev.warren.system.production;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Stops {@code compose.yaml} if the file {@code .env} has a setting that would reach no service. */
public final class DotEnvCheck {

    /** The folder with the names of the variables that are passed on. */
    public static final Path LISTS = Path.of("deploy/docker/environment");

    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?m)^[^\\w#\\n]*(?:export\\h+)?(\\w[\\w.-]*)\\h*[=:]\\h*(.*)");
    private static final Pattern OF_ANOTHER_PROGRAM =
            Pattern.compile("(?!RABBITMQ_(HOST|PORT|URI))[A-Z]+_(URL|URI|HOST|PORT|NAME)");
    private static final Pattern PASSES_THE_FILE = Pattern.compile("(?m)^[^#\\n]*(?<!\\w)\\.env\\b");

    private DotEnvCheck() {}

    /** @param arguments the checkout */
    public static void main(String[] arguments) throws IOException {
        List<String> problems = problems(Path.of(arguments[0]));
        if (!problems.isEmpty()) {
            System.err.printf("SETTINGS_INVALID: correct the file .env:%n- %s%n", String.join("\n- ", problems));
            System.exit(1);
        }
    }

    /** Returns a sentence for each such setting, without its value. */
    static List<String> problems(Path checkout) throws IOException {
        String passed = read(checkout.resolve(LISTS), "*.env") + read(checkout, "compose.yaml");
        String overrides = read(checkout, "*compose.*.{yaml,yml}");
        boolean passesAll = PASSES_THE_FILE.matcher(overrides).find();
        var unused = new TreeMap<String, String>();
        ASSIGNMENT.matcher(read(checkout, ".env")).results().forEach(it -> unused.put(it.group(1), it.group(2)));
        unused.keySet()
                .removeIf(name -> isUsed(name, passed + overrides)
                        || OF_ANOTHER_PROGRAM.matcher(name).matches());
        var problems = new ArrayList<String>();
        unused.forEach((name, value) -> {
            List<String> misspelt = Misspellings.in(Map.of(name, value));
            String variable = name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
            if (!misspelt.isEmpty()) {
                problems.add(misspelt.getFirst() + ".");
            } else if (!variable.equals(name) && isUsed(variable, passed)) {
                problems.add("%s must be written as %s.".formatted(name, variable));
            } else if (!passesAll && looksLikeSetting(name)) {
                problems.add(("%s would reach no service. Check its spelling in %s, remove it, or list it under a"
                                + " service's environment in compose.override.yaml.")
                        .formatted(name, LISTS));
            }
        });
        return problems;
    }

    /** Compose takes a variable's value if a file substitutes it, or lists its name alone. */
    private static boolean isUsed(String name, String files) {
        return Pattern.compile("(?m)\\$\\{?%1$s\\b|(^|[{\\[,])[ -]*%1$s:? *($|[]},#])".formatted(Pattern.quote(name)))
                .matcher(files)
                .find();
    }

    private static boolean looksLikeSetting(String name) {
        return Service.ALL.stream()
                .anyMatch(it -> !Variables.readBy(it, Map.of(name, "")).isEmpty());
    }

    /** Only the names matter, and they are ASCII. */
    private static String read(Path folder, String glob) throws IOException {
        var text = new StringBuilder();
        try (var files = Files.newDirectoryStream(folder, glob)) {
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    text.append(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .append('\n');
                }
            }
        }
        return text.toString().replace("\u00EF\u00BB\u00BF", "");
    }
}
