/** Lists in pages, newest first; for the controllers of any service. */
@NullMarked
package dev.warren.edge.paging;

import org.jspecify.annotations.NullMarked;
