/** The live feed over a WebSocket, on which a reader changes what it is given. */
@NullMarked
package dev.warren.extras.websocket;

import org.jspecify.annotations.NullMarked;
