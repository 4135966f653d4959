/** The first use of the runtime, in plain Java: {@link dev.warren.Warren}. Stands above the engine; whoever needs more goes down to it. */
@NullMarked
package dev.warren;

import org.jspecify.annotations.NullMarked;
