/** The exception for a message that exceeds the size limits. */
@NullMarked
package dev.warren.messaging.broker;

import org.jspecify.annotations.NullMarked;
