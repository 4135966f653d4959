package dev.warren.edge.proxies;

import org.jspecify.annotations.Nullable;

/**
 * How whoever began a request has asked.
 *
 * @param address of the caller
 * @param scheme {@code http} or {@code https}
 * @param host with its port, if that is not the scheme's own; null if an old client did not say
 * @param prefix of the path, which a proxy has taken off; empty, or as in {@code /warren}
 */
public record Asked(String address, String scheme, @Nullable String host, String prefix) {}
