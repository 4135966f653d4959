/** Which request, and which trace, a line of the log or an event belongs to; for the edge itself. */
@NullMarked
package dev.warren.edge.tracing;

import org.jspecify.annotations.NullMarked;
