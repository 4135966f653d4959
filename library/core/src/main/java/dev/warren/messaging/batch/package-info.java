/** The heart of the runtime: whatever has arrived is decided about in one transaction. */
@NullMarked
package dev.warren.messaging.batch;

import org.jspecify.annotations.NullMarked;
