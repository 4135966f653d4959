/** The live feed: the events of the journal as server-sent events and as pages, for any number of readers. */
@NullMarked
package dev.warren.edge.feed;

import org.jspecify.annotations.NullMarked;
