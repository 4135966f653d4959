/** Reads the ids and times that people type, and formats the output of commands. */
@NullMarked
package dev.warren.system.text;

import org.jspecify.annotations.NullMarked;
