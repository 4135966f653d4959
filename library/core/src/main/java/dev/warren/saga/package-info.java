/** Sagas that are defined by steps. Everything in this package is pure: it needs no database and no broker. */
@NullMarked
package dev.warren.saga;

import org.jspecify.annotations.NullMarked;
