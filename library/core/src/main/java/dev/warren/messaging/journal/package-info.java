/** The journal, read: every event that may be kept, in the order in which the broker took them. */
@NullMarked
package dev.warren.messaging.journal;

import org.jspecify.annotations.NullMarked;
