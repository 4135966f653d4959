/** The real broker, database and mailbox on one machine: started, found, tried and stopped, for local runs and for tests. */
@NullMarked
package dev.warren.local;

import org.jspecify.annotations.NullMarked;
