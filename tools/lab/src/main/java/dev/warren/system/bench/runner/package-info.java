/** What all benchmarks share: the rounds, medians, latency percentiles and CPU time. */
@NullMarked
package dev.warren.system.bench.runner;

import org.jspecify.annotations.NullMarked;
