/** How a service is asked over HTTP, with defaults that every service has as soon as it depends on this. Knows no business event and no service. */
@NullMarked
package dev.warren.edge;

import org.jspecify.annotations.NullMarked;
