/** Records which service Warren's tables belong to. */
@NullMarked
package dev.warren.internal.owner;

import org.jspecify.annotations.NullMarked;
