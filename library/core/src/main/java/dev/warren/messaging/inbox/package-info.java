/** Which messages were handled, known in the transaction that handles them. */
@NullMarked
package dev.warren.messaging.inbox;

import org.jspecify.annotations.NullMarked;
