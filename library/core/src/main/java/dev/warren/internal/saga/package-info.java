/** The parts of the saga runtime that do not depend on the steps of a definition. */
@NullMarked
package dev.warren.internal.saga;

import org.jspecify.annotations.NullMarked;
