/** The entry point of the command line. */
@NullMarked
package dev.warren.system;

import org.jspecify.annotations.NullMarked;
