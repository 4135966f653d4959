package dev.warren.internal.consume;

/** A handler, and the queue to which its copy of a message is sent. */
record Destination(Recipient recipient, String queue) {}
