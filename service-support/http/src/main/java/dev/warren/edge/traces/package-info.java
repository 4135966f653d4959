/** The latest spans of this instance, and one trace gathered from all of them: where the time of an order went, without a collector; for operators, over HTTP. */
@NullMarked
package dev.warren.edge.traces;

import org.jspecify.annotations.NullMarked;
