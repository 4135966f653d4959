/** Requests and replies, and the heartbeats from which the registry lists the running instances. */
@NullMarked
package dev.warren.internal.requests;

import org.jspecify.annotations.NullMarked;
