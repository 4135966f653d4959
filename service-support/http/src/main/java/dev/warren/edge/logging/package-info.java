/** Which process a line of the log comes from; for the configuration of the log. */
@NullMarked
package dev.warren.edge.logging;

import org.jspecify.annotations.NullMarked;
