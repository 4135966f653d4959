/** The address, scheme, host and path prefix of a request before proxies forwarded it. */
@NullMarked
package dev.warren.edge.proxies;

import org.jspecify.annotations.NullMarked;
