/** Programs, ports, files and certificates on this machine. */
@NullMarked
package dev.warren.local.internal.system;

import org.jspecify.annotations.NullMarked;
