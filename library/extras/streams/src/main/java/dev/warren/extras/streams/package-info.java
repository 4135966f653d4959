/** Requests whose question and answer come in parts, with back pressure. Plain Java. */
@NullMarked
package dev.warren.extras.streams;

import org.jspecify.annotations.NullMarked;
