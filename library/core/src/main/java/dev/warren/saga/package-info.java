/** Defines sagas, and describes their instances. Nothing in this package needs a database or a broker. */
@NullMarked
package dev.warren.saga;

import org.jspecify.annotations.NullMarked;
