/** The steps between the restore of the shop's databases and the start of its services. */
@NullMarked
package dev.warren.system.restore;

import org.jspecify.annotations.NullMarked;
