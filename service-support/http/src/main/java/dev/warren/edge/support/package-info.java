/** The helpers of the messaging library that the services' own code uses. The library does not offer them as API. */
@NullMarked
package dev.warren.edge.support;

import org.jspecify.annotations.NullMarked;
