/** Reads the journal, and lets a new service catch up from it. */
@NullMarked
package dev.warren.internal.journal;

import org.jspecify.annotations.NullMarked;
