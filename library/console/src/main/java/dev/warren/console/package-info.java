/** Serves a web page and a JSON API on which operators inspect and repair a service. */
@NullMarked
package dev.warren.console;

import org.jspecify.annotations.NullMarked;
