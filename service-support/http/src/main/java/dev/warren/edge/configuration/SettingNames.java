package dev.warren.edge.configuration;

import io.micronaut.context.env.Environment;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.PropertySource.PropertyConvention;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.core.order.OrderUtil;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/** How people write the names of settings: {@code ORDERS_CREDIT_DEADLINE} in an environment, {@code orders.creditDeadline} in a file. */
final class SettingNames {

    /** For a service {@code notification-smtp}, Kubernetes sets {@code NOTIFICATION_SMTP_PORT=tcp://10.0.0.7:25}. */
    static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://\\S+");

    static final Pattern LIST_INDEX = Pattern.compile("(_|\\[)\\d+]?$");

    private SettingNames() {}

    /** {@code orders.credit-deadline} is {@code ORDERS_CREDIT_DEADLINE} in an environment. */
    static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    static boolean areVariables(PropertySource source) {
        return source.getConvention() == PropertyConvention.ENVIRONMENT_VARIABLE;
    }

    /** Whether that is the name of this setting, as Micronaut reads it. */
    static boolean is(String name, boolean isList, String written, PropertySource source) {
        return matches(name, written, source)
                || isList && matches(name, LIST_INDEX.matcher(written).replaceFirst(""), source);
    }

    private static boolean matches(String name, String written, PropertySource source) {
        return areVariables(source)
                ? variable(name).equals(variable(written))
                : name.equals(written)
                        || name.equals(NameUtils.hyphenate(written, true).replace('_', '-'));
    }

    /**
     * Returns the name as the user wrote it; empty if it is not set. Micronaut's own entry may be an overridden one.
     */
    static Optional<String> by(Environment environment, String name) {
        return environment.getPropertySources().stream()
                .sorted(OrderUtil.REVERSE_COMPARATOR)
                .flatMap(source -> StreamSupport.stream(source.spliterator(), false)
                        .filter(written -> is(name, true, written, source)))
                .findFirst();
    }
}
