/** Settings that change while services run, from one file that they all follow. */
@NullMarked
package dev.warren.extras.settings;

import org.jspecify.annotations.NullMarked;
