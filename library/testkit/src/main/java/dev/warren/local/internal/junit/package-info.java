/** Limits how many test classes of Warren's own build run at once. */
@NullMarked
package dev.warren.local.internal.junit;

import org.jspecify.annotations.NullMarked;
