/** The continuous backup of a live shop and its restore, with pgBackRest. */
@NullMarked
package dev.warren.system.backup;

import org.jspecify.annotations.NullMarked;
