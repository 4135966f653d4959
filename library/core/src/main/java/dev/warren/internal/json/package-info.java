/** Converts events with Jackson, and finds the classes that a mapper would misread. */
@NullMarked
package dev.warren.internal.json;

import org.jspecify.annotations.NullMarked;
