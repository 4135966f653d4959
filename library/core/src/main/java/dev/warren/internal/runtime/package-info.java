/** Parts from which a running service is assembled. Not API. */
@NullMarked
package dev.warren.internal.runtime;

import org.jspecify.annotations.NullMarked;
