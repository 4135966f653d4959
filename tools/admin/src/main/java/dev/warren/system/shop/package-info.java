/** Finds the services, the broker and the databases of the shop that a command works on. */
@NullMarked
package dev.warren.system.shop;

import org.jspecify.annotations.NullMarked;
