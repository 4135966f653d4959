/** A real broker and database for tests, and checks of crash recovery. */
@NullMarked
package dev.warren.local;

import org.jspecify.annotations.NullMarked;
