/** Starts, finds and stops the local processes: broker, database, mail sink and services. */
@NullMarked
package dev.warren.system.launcher;

import org.jspecify.annotations.NullMarked;
