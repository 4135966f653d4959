@NullMarked
package dev.warren.system.tour;

import org.jspecify.annotations.NullMarked;
