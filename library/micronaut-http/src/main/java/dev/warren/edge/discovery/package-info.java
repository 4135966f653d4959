/** Which instance of a service is asked next: found by heartbeat, balanced, and spared for a while after it failed; for the edge itself. */
@NullMarked
package dev.warren.edge.discovery;

import org.jspecify.annotations.NullMarked;
