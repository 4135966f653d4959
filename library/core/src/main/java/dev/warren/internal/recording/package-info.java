/** What the starters share to record events in tests. Not API. */
@NullMarked
package dev.warren.internal.recording;

import org.jspecify.annotations.NullMarked;
