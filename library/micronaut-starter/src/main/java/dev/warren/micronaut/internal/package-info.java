/** What Micronaut's annotation processor needs to be public. */
@NullMarked
package dev.warren.micronaut.internal;

import org.jspecify.annotations.NullMarked;
