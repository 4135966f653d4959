/** Starts an isolated shop with the launcher's code. Each part can be stopped, killed, suspended or cut off. */
@NullMarked
package dev.warren.system.rig;

import org.jspecify.annotations.NullMarked;
