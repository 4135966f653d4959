/** Shows the service registry's messages, for {@code ./warren watch --heartbeats}. */
@NullMarked
package dev.warren.system.heartbeats;

import org.jspecify.annotations.NullMarked;
