/** The live feed over a WebSocket, on which a client can change its filter. */
@NullMarked
package dev.warren.extras.websocket;

import org.jspecify.annotations.NullMarked;
