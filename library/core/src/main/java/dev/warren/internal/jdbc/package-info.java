/** Migrates and checks Warren's tables, deletes expired rows, and decides what follows a database failure. */
@NullMarked
package dev.warren.internal.jdbc;

import org.jspecify.annotations.NullMarked;
