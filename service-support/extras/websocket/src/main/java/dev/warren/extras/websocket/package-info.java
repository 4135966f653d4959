/**
 * The live feed over a WebSocket at {@code /events/socket}, on which a client can change its filter.
 *
 * <p>The query parameters are {@code types}, {@code order}, {@code subject} and {@code lastEventId}. A secured shop
 * needs the token in the {@code Authorization} header, which a browser's WebSocket API cannot set. To replace the whole
 * filter without missing events, send the parameters as a message, such as <code>{"types": "payment.*"}</code>. A
 * connection can do that 100 times.
 *
 * <p>Each message from the server is a JSON object. For an event, {@code event} is the type, {@code id} the position
 * and {@code data} the CloudEvent. The other values of {@code event} are:
 *
 * <ul>
 *   <li>{@code selected}: the following messages match the latest filter.
 *   <li>{@code here}: a keep-alive. A client can resume from its {@code id}, if it has one.
 *   <li>{@code closing}: the server closes the connection. Reconnect with the last {@code id} as {@code lastEventId}. A
 *       client that has stopped reading may not receive this message.
 *   <li>{@code reset}: the position is no longer retained, so the feed continues with the journal's oldest event.
 *   <li>{@code refused}: a parameter is invalid, a limit is reached or the server is stopping, as {@code data}
 *       explains. The connection closes.
 * </ul>
 */
@NullMarked
package dev.warren.extras.websocket;

import org.jspecify.annotations.NullMarked;
