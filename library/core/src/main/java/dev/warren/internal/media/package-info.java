/** Interprets the content types of messages. */
@NullMarked
package dev.warren.internal.media;

import org.jspecify.annotations.NullMarked;
