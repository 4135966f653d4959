/** What the framework starters and the console need beyond the API. */
@NullMarked
package dev.warren.internal.spi;

import org.jspecify.annotations.NullMarked;
