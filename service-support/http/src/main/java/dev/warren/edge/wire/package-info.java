/** Netty handlers that correct and complete what the HTTP server does with a connection. */
@NullMarked
package dev.warren.edge.wire;

import org.jspecify.annotations.NullMarked;
