package dev.warren.spring.boot;

import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** Looks for properties in every spelling that Spring Boot accepts, environment variables included. */
final class Properties {

    private Properties() {}

    /** Whether this property, or one below it, is set. */
    static boolean anySet(Environment environment, String prefix) {
        var name = ConfigurationPropertyName.of(prefix);
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .anyMatch(source -> source.getConfigurationProperty(name) != null
                        || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
    }

    /** Returns the names of this property and of those below it, as far as they are set. */
    static Stream<String> namesSet(Environment environment, String prefix) {
        var name = ConfigurationPropertyName.of(prefix);
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .flatMap(source -> Stream.concat(
                        Stream.of(name).filter(it -> source.getConfigurationProperty(it) != null),
                        source instanceof IterableConfigurationPropertySource all
                                ? all.stream().filter(name::isAncestorOf)
                                : Stream.empty()))
                .map(ConfigurationPropertyName::toString)
                .distinct();
    }
}
