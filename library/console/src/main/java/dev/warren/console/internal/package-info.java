/** The console's routes and access rules, and what an adapter for a web framework needs. */
@NullMarked
package dev.warren.console.internal;

import org.jspecify.annotations.NullMarked;
