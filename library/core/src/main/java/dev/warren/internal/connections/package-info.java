/** Borrows and watches database connections, pipelines their statements and describes their failures. */
@NullMarked
package dev.warren.internal.connections;

import org.jspecify.annotations.NullMarked;
