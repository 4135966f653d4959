/** Replays events from the journal or from a file to a queue. */
@NullMarked
package dev.warren.system.replay;

import org.jspecify.annotations.NullMarked;
