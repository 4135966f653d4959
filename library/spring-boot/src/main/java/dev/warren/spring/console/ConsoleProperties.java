package dev.warren.spring.console;

import dev.warren.console.internal.Console;
import dev.warren.console.internal.SpanSource;
import dev.warren.spring.WarrenTemplate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The properties under {@code warren.console}. An unknown one fails the start, as it may be a misspelled restriction. */
@ConfigurationProperties(prefix = "warren.console", ignoreUnknownFields = false)
record ConsoleProperties(
        @Nullable Enabled enabled,
        @DefaultValue("/warren") String path,
        @Nullable Integer port,
        @DefaultValue(Console.READ_ROLE) String readRole,
        @DefaultValue(Console.CHANGE_ROLE) String changeRole,
        boolean readOnly,
        boolean spans) {

    enum Enabled {
        TRUE,
        LOCAL,
        FALSE
    }

    Console console(WarrenTemplate template, ObjectProvider<SpanSource> source) {
        return Console.of(template::warren, source.getIfAvailable(), System.getenv())
                .roles(readRole, changeRole)
                .readOnly(readOnly);
    }
}
