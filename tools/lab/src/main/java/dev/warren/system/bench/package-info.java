/** Measures the throughput, latency and CPU time of a shop, or compares two builds. */
/** What Warren does in a second, how long an order takes, and what it costs; beside what its broker could do at most. */
@NullMarked
package dev.warren.system.bench;

import org.jspecify.annotations.NullMarked;
