/** Service discovery and load balancing for the gateway. */
@NullMarked
package dev.warren.edge.discovery;

import org.jspecify.annotations.NullMarked;
