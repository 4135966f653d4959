/** Telling again what was said: the mark of a replayed message, and how a late joiner catches up from the journal. */
@NullMarked
package dev.warren.messaging.replay;

import org.jspecify.annotations.NullMarked;
