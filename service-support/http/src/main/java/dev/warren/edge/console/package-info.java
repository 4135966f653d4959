/** Serves the API of the library's console to the live page, with the access rules of the service. */
@NullMarked
package dev.warren.edge.console;

import org.jspecify.annotations.NullMarked;
