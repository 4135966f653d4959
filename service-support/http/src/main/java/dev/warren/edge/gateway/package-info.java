/** Forwards a request for another service to one of its instances, so that every service serves the whole API. */
@NullMarked
package dev.warren.edge.gateway;

import org.jspecify.annotations.NullMarked;
