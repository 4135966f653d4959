package dev.warren.extras.settings;

import io.micronaut.context.annotation.ConfigurationProperties;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Changing settings at runtime, under {@code warren.settings}.
 *
 * @param file The file of setting changes that this service watches. It does not have to exist at startup.
 */
@ConfigurationProperties("warren.settings")
record FileSettings(@Nullable Path file) {}
