/** What is done about a connection below the requests, where the server's own codec takes too much or says too much; nobody calls this, connections come through it. */
@NullMarked
package dev.warren.edge.wire;

import org.jspecify.annotations.NullMarked;
