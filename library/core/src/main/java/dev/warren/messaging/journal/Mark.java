package dev.warren.messaging.journal;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A place in the journal: the entry that somebody has read last. The id tells a journal that was made anew, whose offsets begin again.
 *
 * @param id of the message; null if it has none
 */
@API(status = INTERNAL)
public record Mark(long offset, @Nullable String id) {}
