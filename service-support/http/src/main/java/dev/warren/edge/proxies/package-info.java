/**
 * The address, scheme, host and path prefix of a request before proxies forwarded it.
 *
 * <h2>Trusted proxies</h2>
 *
 * <ul>
 *   <li>The forwarded addresses are read from last to first, and the first untrusted one is the client's. List every
 *       proxy of a chain in {@code edge.proxies.trusted}.
 *   <li>A proxy that sets {@code Forwarded} must remove all {@code X-Forwarded-*} headers, because they take precedence.
 *   <li>{@code Forwarded} is also accepted from the address of every running instance, which may be a gateway. A proxy
 *       that shares such an address, as on 127.0.0.1, must therefore be listed and set {@code X-Forwarded-For}.
 *   <li>Forward the original {@code Host} with its port. It is compared with a page's {@code Origin} if the browser
 *       sends no {@code Sec-Fetch-Site}.
 *   <li>An unsecured service answers a trusted proxy under any host name, so let the proxy accept only your own.
 * </ul>
 *
 * <h2>nginx</h2>
 *
 * <ul>
 *   <li>To serve the root of a host, use {@code location /}, and set {@code X-Forwarded-Prefix} to {@code ""}.
 *   <li>A WebSocket path such as {@code /events/socket} needs a copy of the {@code location} with that path, also in
 *       {@code proxy_pass}. In the copy, set the header {@code Connection} to {@code "upgrade"}, and {@code Upgrade} to
 *       {@code $http_upgrade}.
 *   <li>Keep {@code proxy_http_version 1.1}. In HTTP/1.0, a truncated response can look like a complete one.
 *   <li>Keep {@code edge.feed.heartbeat} below {@code proxy_read_timeout}, or nginx closes idle feeds.
 *   <li>Do not ignore {@code X-Accel-Buffering} or compress {@code text/event-stream}, or nginx holds events back.
 *   <li>Compression makes an {@code ETag} weak, which the services accept.
 * </ul>
 *
 * <p>A service accepts HTTP/2 if it has TLS and {@code micronaut.server.http-version} is {@code 2.0}.
 */
@NullMarked
package dev.warren.edge.proxies;

import org.jspecify.annotations.NullMarked;
