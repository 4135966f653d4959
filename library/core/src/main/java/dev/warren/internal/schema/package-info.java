/** Directs Warren's statements to the database schema in {@code messaging.schema}. Not API. */
@NullMarked
package dev.warren.internal.schema;

import org.jspecify.annotations.NullMarked;
