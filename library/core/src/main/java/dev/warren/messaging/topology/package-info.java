/** What an administrator declares on the broker, derived from who says and hears what. */
@NullMarked
package dev.warren.messaging.topology;

import org.jspecify.annotations.NullMarked;
