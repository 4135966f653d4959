/** Streaming request/reply with back pressure, in which both sides send a sequence of parts. */
@NullMarked
package dev.warren.extras.streams;

import org.jspecify.annotations.NullMarked;
