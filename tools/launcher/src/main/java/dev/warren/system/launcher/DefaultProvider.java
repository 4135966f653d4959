package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A secured payment-service has no default provider, so the launcher chooses the simulation if the user has no other. */
public final class DefaultProvider {
    private static final String VARIABLE = "PAYMENTS_PROVIDER";

    /** The variable would override a provider in a file of settings, so such a file counts as a choice. */
    private static final Pattern OF_ANOTHER = Pattern.compile("PAYMENTS_STRIPE_.+|MICRONAUT_CONFIG_FILES");

    private static final Pattern IN_YAML = Pattern.compile("(?m)^\\s*(payments\\.)?(provider|stripe)\\b");

    private DefaultProvider() {}

    /** Returns the variable to add to this environment of payment-service, if any. */
    static Map<String, String> variables(Home home, Map<String, String> environment) {
        boolean isSecured = Boolean.parseBoolean(environment.get("MICRONAUT_SECURITY_ENABLED"));
        return isSecured && !namesProvider(environment) && !isInSources(home)
                ? Map.of(VARIABLE, "simulated")
                : Map.of();
    }

    private static boolean isInSources(Home home) {
        Path file = home.project().resolve("payment-service/src/main/resources/application.yml");
        return Files.exists(file) && IN_YAML.matcher(new TextFile(file).read()).find();
    }

    /**
     * Stripe's keys are not stored, so a secured shop that had them would otherwise continue without taking money.
     *
     * @throws LocalException {@code PROVIDER_NOT_CHOSEN}
     */
    public static void requireChoiceAfterStripe(PreviousStart previous, Map<String, String> environment) {
        List<String> lacking = previous.settings().stream()
                .filter(OF_ANOTHER.asMatchPredicate())
                .toList();
        if (!lacking.isEmpty() && !namesProvider(environment)) {
            throw new LocalException(
                    "PROVIDER_NOT_CHOSEN",
                    ("the previous start of this secured shop had %s, and settings are not stored. Set them"
                                    + " again, or set %s=simulated to confirm orders without taking money.")
                            .formatted(String.join(", ", lacking), VARIABLE));
        }
    }

    private static boolean namesProvider(Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(it -> !it.getValue().isBlank())
                .map(Map.Entry::getKey)
                .anyMatch(OF_ANOTHER.asMatchPredicate().or(VARIABLE::equals));
    }
}
