/** Statements about Warren's tables, and the database schema that they go to. Not API. */
@NullMarked
package dev.warren.internal.schema;

import org.jspecify.annotations.NullMarked;
