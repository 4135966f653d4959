/** Conditional requests with ETags (RFC 9110, section 13), for controllers. */
@NullMarked
package dev.warren.edge.caching;

import org.jspecify.annotations.NullMarked;
