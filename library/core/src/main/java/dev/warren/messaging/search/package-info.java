/** Finds the messages and saga instances that a service holds, for the console. */
@NullMarked
package dev.warren.messaging.search;

import org.jspecify.annotations.NullMarked;
