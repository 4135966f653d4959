/** Builds a release of the library, and checks it as Maven Central and an application would see it. */
@NullMarked
package dev.warren.system.release;

import org.jspecify.annotations.NullMarked;
