/** Times every interface with a small and a large input, and each read again with ten times the stored data. */
@NullMarked
package dev.warren.system.timings;

import org.jspecify.annotations.NullMarked;
