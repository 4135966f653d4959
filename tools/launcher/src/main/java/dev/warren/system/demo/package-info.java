/** Nine orders that end in every way an order can, watched as they happen. */
@NullMarked
package dev.warren.system.demo;

import org.jspecify.annotations.NullMarked;
