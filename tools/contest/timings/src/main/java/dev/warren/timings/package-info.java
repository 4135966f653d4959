/** The same service in plain Java and on both starters. */
@NullMarked
package dev.warren.timings;

import org.jspecify.annotations.NullMarked;
