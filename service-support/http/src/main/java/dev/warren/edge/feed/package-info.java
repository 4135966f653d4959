/** The live feed: what the journal holds and goes on to hold, as server-sent events, to any number of readers; for a service that has a feed. */
@NullMarked
package dev.warren.edge.feed;

import org.jspecify.annotations.NullMarked;
