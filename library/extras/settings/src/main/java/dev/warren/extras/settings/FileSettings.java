package dev.warren.extras.settings;

import io.micronaut.context.annotation.ConfigurationProperties;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Settings that change while services run, under {@code warren.settings}.
 *
 * @param file the changes that this service follows, as {@code ./warren settings} writes them; it need not exist yet
 */
@ConfigurationProperties("warren.settings")
record FileSettings(@Nullable Path file) {}
