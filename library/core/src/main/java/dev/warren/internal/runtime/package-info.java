/** Creates, checks, starts and stops the parts of a service. */
@NullMarked
package dev.warren.internal.runtime;

import org.jspecify.annotations.NullMarked;
