/** Stores, edits, redrives and discards dead letters. */
@NullMarked
package dev.warren.internal.deadletters;

import org.jspecify.annotations.NullMarked;
