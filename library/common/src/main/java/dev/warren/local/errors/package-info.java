/** The exception with which the test kit reports what it cannot start, find or read. */
@NullMarked
package dev.warren.local.errors;

import org.jspecify.annotations.NullMarked;
