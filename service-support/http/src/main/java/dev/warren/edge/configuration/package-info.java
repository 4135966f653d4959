/** Keeps a service from starting with settings that it cannot use or does not know, and says all that is wrong with them at once. */
@NullMarked
package dev.warren.edge.configuration;

import org.jspecify.annotations.NullMarked;
