package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.EventClass;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;

/** Warns once for each parameter that another service's field fills through {@link Jackson2Names}. Thread-safe. */
final class AliasWarning {

    private static final Logger log = LoggerFactory.getLogger(AliasWarning.class);

    private record Alias(Class<?> owner, String declared, String field) {}

    private final Class<?> root;
    private final ObjectMapper parser;
    private final Set<Alias> unreported = ConcurrentHashMap.newKeySet();

    AliasWarning(Type type, CheckedCodec withAliases, CheckedCodec withoutAliases, ObjectMapper parser) {
        root = ResolvableType.forType(type).toClass();
        this.parser = parser;
        for (Class<?> part : new EventClass(type).parts()) {
            unreported.addAll(aliases(withAliases, part));
            aliases(withoutAliases, part).forEach(unreported::remove);
        }
    }

    /** Leaves out Jackson 2's spelling of a name that is not renamed, such as {@code paid} for {@code isPaid}. */
    private static List<Alias> aliases(CheckedCodec reader, Class<?> part) {
        return reader.readFields(part, part).properties().stream()
                .flatMap(it -> it.aliases().stream().map(field -> new Alias(part, it.name(), field)))
                .filter(it -> !it.declared().equalsIgnoreCase(it.field())
                        && !it.declared().equalsIgnoreCase("is" + it.field()))
                .toList();
    }

    /** Looks only at the JSON, because a getter or constructor of the event can have side effects. */
    void check(byte[] json) throws IOException {
        if (unreported.isEmpty()) {
            return;
        }
        JsonNode received = parser.readTree(json);
        for (Alias alias : unreported) {
            boolean isPresent = root.isAssignableFrom(alias.owner())
                    ? received.has(alias.field())
                    : StreamSupport.stream(received.spliterator(), false)
                            .anyMatch(it -> it.findValue(alias.field()) != null);
            if (isPresent && unreported.remove(alias)) {
                log.warn(
                        "The parameter \"{}\" of {} is also filled from its Kotlin name \"{}\", and another service's event"
                                + " has such a field. If that field means something else, give the Kotlin property another"
                                + " name. If it is the same value, add @param:JsonAlias(\"{}\")",
                        alias.declared(),
                        alias.owner().getName(),
                        alias.field(),
                        alias.field());
            }
        }
    }
}
