package dev.warren.system.check.collect;

import java.time.Instant;

/**
 * The moment up to which a shop's work has had the time to finish.
 *
 * @param at by this machine's clock
 * @param wasIdle whether the shop has been idle since then; otherwise it has only had the time
 */
public record Settled(Instant at, boolean wasIdle) {}
