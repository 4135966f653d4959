/**
 * Borrows and watches database connections, classifies their failures, migrates the tables and deletes expired rows.
 */
@NullMarked
package dev.warren.internal.jdbc;

import org.jspecify.annotations.NullMarked;
