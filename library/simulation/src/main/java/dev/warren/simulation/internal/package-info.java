/** The engine's own batches and relay over a simulated broker, database and clock. For Warren alone: it may change with any release. */
@NullMarked
package dev.warren.simulation.internal;

import org.jspecify.annotations.NullMarked;
