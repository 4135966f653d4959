/** Compares the library with other ways to publish and consume, which are the programs in {@code tools/contest}. */
@NullMarked
package dev.warren.system.bench.contest;

import org.jspecify.annotations.NullMarked;
