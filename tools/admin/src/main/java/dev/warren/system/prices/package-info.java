/** Price lists as people save them from spreadsheets. For the command that imports and exports them. */
@NullMarked
package dev.warren.system.prices;

import org.jspecify.annotations.NullMarked;
