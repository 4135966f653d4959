/** The commands of {@code ./warren}: their options and output. The processes that they manage are in {@code launcher}. */
@NullMarked
package dev.warren.system.commands;

import org.jspecify.annotations.NullMarked;
