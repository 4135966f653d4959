/** Mounts the console in a Micronaut application. */
@NullMarked
package dev.warren.console.micronaut;

import org.jspecify.annotations.NullMarked;
