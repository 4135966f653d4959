/** What the starters and the console need beyond the API, and obtain with {@code unwrap}. */
@NullMarked
package dev.warren.internal.spi;

import org.jspecify.annotations.NullMarked;
