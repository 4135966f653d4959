/** What the engine offers the decider of sagas beyond the public interfaces. */
@NullMarked
package dev.warren.internal.decider;

import org.jspecify.annotations.NullMarked;
