package dev.warren.messaging.consume;

import dev.warren.messaging.inbox.Recipient;

/** A handler, and the queue to which its copy of a message is sent. */
record Destination(Recipient recipient, String queue) {}
