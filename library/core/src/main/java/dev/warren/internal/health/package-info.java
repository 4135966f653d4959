/** Records what each instance declares, and measures the age of the oldest unfinished work. */
@NullMarked
package dev.warren.internal.health;

import org.jspecify.annotations.NullMarked;
