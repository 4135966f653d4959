/**
 * Contains the shop's event records, typed IDs and request types, and converts them to and from JSON.
 *
 * <p>A version of an event may gain only optional fields and enum values. The records ignore an unknown field, and read
 * an unknown enum value as {@code UNRECOGNIZED}, which cannot be published again. An older version is upcast in memory,
 * with placeholders for the fields that it lacks. The message itself never changes.
 */
@NullMarked
package dev.warren.events;

import org.jspecify.annotations.NullMarked;
