/** Detects a restored database or a new broker, and delivers the missing events from the journal. */
@NullMarked
package dev.warren.internal.recovery;

import org.jspecify.annotations.NullMarked;
