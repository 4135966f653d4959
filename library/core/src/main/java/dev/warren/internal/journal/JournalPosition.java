package dev.warren.internal.journal;

import org.jspecify.annotations.Nullable;

/**
 * A place in the journal: the entry that somebody has read last. The id tells a journal that was made anew, whose offsets begin again.
 *
 * @param id of the message; null if it has none
 */
public record JournalPosition(long offset, @Nullable String id) {}
