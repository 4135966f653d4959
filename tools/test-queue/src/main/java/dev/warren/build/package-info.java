/** The Maven extension with which {@code ./warren test} schedules the modules. */
@NullMarked
package dev.warren.build;

import org.jspecify.annotations.NullMarked;
