/** Starts a service of the shop in Micronaut, and provides its {@link dev.warren.Warren}, health, clock and ids. */
@NullMarked
package dev.warren.edge.beans;

import org.jspecify.annotations.NullMarked;
