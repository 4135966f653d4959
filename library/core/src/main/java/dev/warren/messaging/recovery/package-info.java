/** Notices that the database and the broker have different histories, and recovers missing events from the journal. */
@NullMarked
package dev.warren.messaging.recovery;

import org.jspecify.annotations.NullMarked;
