@NullMarked
package dev.warren.system.crash;

import org.jspecify.annotations.NullMarked;
