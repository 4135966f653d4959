/** The fault runner, which knows neither the shop nor the handlers. */
@NullMarked
package dev.warren.system.chaos.runner;

import org.jspecify.annotations.NullMarked;
