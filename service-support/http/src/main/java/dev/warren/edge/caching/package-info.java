/** Conditional requests (RFC 9110, 13): what has not changed is not sent again, and what has changed meanwhile is not overwritten; for controllers. */
@NullMarked
package dev.warren.edge.caching;

import org.jspecify.annotations.NullMarked;
