package dev.warren.edge.configuration;

import dev.warren.internal.support.Settings.Bounds;
import io.micronaut.context.env.Environment;
import io.micronaut.core.convert.ConversionContext;
import io.micronaut.core.convert.format.ReadableBytes;
import io.micronaut.core.type.Argument;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One component of a settings record.
 *
 * @param name in kebab-case, such as {@code orders.credit-deadline}
 * @param argument what a value of it is read as
 * @param defaultValue empty if the setting has no default
 */
record KnownSetting(String name, Argument<?> argument, String defaultValue) {

    /** The binder takes every other text for false. */
    private static final Pattern TRUTH = Pattern.compile("(?i)true|yes|y|on|false|no|n|off|0|");

    private static final Pattern SECRET = Pattern.compile(".*(secret|password)");
    private static final Pattern LOGIN = Pattern.compile("//.*@");

    boolean isList() {
        return Iterable.class.isAssignableFrom(argument.getType());
    }

    /**
     * Whether the value cannot be converted, in which case the binder silently takes the default. Call this before the
     * binder reads the value, because Micronaut caches the absence of a value but not its cause.
     */
    boolean isUnreadable(Environment environment) {
        var conversion = ConversionContext.of(argument);
        environment.getProperty(name, conversion);
        String text = text(environment);
        return argument.getType() == boolean.class
                ? !TRUTH.matcher(text).matches()
                : conversion.getLastError().isPresent() && !isUnset(text);
    }

    /** Whether it was set and the default holds all the same. */
    boolean isPassedOver(Environment environment) {
        return environment.containsProperty(name)
                && isUnset(text(environment))
                && environment.getProperty(name, argument).isEmpty();
    }

    /** As for most programs, an empty variable is none: {@code ${DEADLINE:-}} in a Compose file. */
    private static boolean isUnset(String text) {
        return text.isBlank() || SettingNames.SERVICE_LINK.matcher(text).matches();
    }

    private String text(Environment environment) {
        return environment.getProperty(name, String.class).orElse("");
    }

    /** What is wrong with its value, in a sentence. */
    String refusal(Environment environment, @Nullable Bounds bounds) {
        return "%s must be %s%s but was %s"
                .formatted(
                        name,
                        allowed(),
                        bounds == null ? "" : ", %s..%s,".formatted(bounds.least(), bounds.most()),
                        shown(name, text(environment)));
    }

    /** Returns the value for a log: without a secret, or a password in a URL. */
    static String shown(String name, String value) {
        return SECRET.matcher(name).matches()
                ? "an invalid value (hidden because it is a secret)"
                : '"' + LOGIN.matcher(value).replaceAll("//…@") + '"';
    }

    private String allowed() {
        Class<?> type = isList()
                ? argument.getFirstTypeVariable().map(Argument::getType).orElseThrow()
                : argument.getType();
        if (type == Duration.class) {
            return "a whole number with its unit (250ms, 30s, 5m, 12h, 90d)";
        }
        if (argument.getAnnotationMetadata().hasAnnotation(ReadableBytes.class)) {
            return "a number of bytes (1048576, 512KB, 8MB)";
        }
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(it -> ((Enum<?>) it).name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .collect(Collectors.joining(" or "));
        }
        if (type == boolean.class) {
            return "true or false";
        }
        if (List.of(URL.class, URI.class).contains(type)) {
            return isList() ? "URLs with commas between them" : "a URL";
        }
        return type.isPrimitive() ? "a whole number, in digits only" : "a " + type.getSimpleName();
    }
}
