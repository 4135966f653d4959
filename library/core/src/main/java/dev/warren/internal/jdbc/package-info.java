/** The only code that borrows a database connection, changes its auto-commit mode and returns it. Not API. */
@NullMarked
package dev.warren.internal.jdbc;

import org.jspecify.annotations.NullMarked;
