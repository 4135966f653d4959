/** JSON that callers send, read strictly; nobody calls this, every body comes through it. */
@NullMarked
package dev.warren.edge.json;

import org.jspecify.annotations.NullMarked;
