/** How code reads a setting that may change while it runs; the module warren-settings makes the changes. */
@NullMarked
package dev.warren.edge.settings;

import org.jspecify.annotations.NullMarked;
