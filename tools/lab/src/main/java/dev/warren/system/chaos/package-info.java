@NullMarked
package dev.warren.system.chaos;

import org.jspecify.annotations.NullMarked;
