package dev.warren.spring;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.EventClass;
import dev.warren.messaging.encoding.Jackson2Codec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once for each parameter that another service's field fills through {@link Jackson2Names}. Thread-safe. */
final class AliasWarning {

    private static final Logger log = LoggerFactory.getLogger(AliasWarning.class);

    private record Alias(Class<?> owner, String declared, String field) {}

    private final Type type;
    private final CheckedCodec withoutAliases;
    private final Jackson2Codec writer;
    private final Set<Alias> unreported = ConcurrentHashMap.newKeySet();

    AliasWarning(Type type, CheckedCodec withAliases, CheckedCodec withoutAliases, Jackson2Codec writer) {
        this.type = type;
        this.withoutAliases = withoutAliases;
        this.writer = writer;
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

    /** @param event what was read from the JSON with the aliases */
    void check(byte[] json, Object event) throws IOException {
        if (unreported.isEmpty()) {
            return;
        }
        JsonNode received = writer.mapper().readTree(json);
        for (Alias alias : unreported) {
            if (received.findValue(alias.field()) != null && changes(alias, json, event) && unreported.remove(alias)) {
                log.warn(
                        "The parameter \"{}\" of {} was filled from the field \"{}\" of another service's event, because"
                                + " that is its Kotlin name. If the field means something else, give the Kotlin property"
                                + " another name. If it is the same value, add @param:JsonAlias(\"{}\")",
                        alias.declared(),
                        alias.owner().getName(),
                        alias.field(),
                        alias.field());
            }
        }
    }

    /** The field may belong to another part of the event. */
    private boolean changes(Alias alias, byte[] json, Object event) {
        try {
            return !values(alias, event).equals(values(alias, withoutAliases.read(json, type)));
        } catch (IOException needsAnAlias) {
            return true;
        }
    }

    private List<JsonNode> values(Alias alias, Object event) throws IOException {
        return writer.mapper().readTree(writer.write(event)).findValues(alias.field());
    }
}
