/** Keeps consumers from receiving messages during a database outage. */
@NullMarked
package dev.warren.internal.outage;

import org.jspecify.annotations.NullMarked;
