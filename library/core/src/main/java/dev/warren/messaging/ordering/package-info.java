/** Events about one subject, handled in the order of their commits: each names those before it, and is held until they are done. For the engine alone. */
@NullMarked
package dev.warren.messaging.ordering;

import org.jspecify.annotations.NullMarked;
