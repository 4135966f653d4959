/** How events travel: decide purely, in batches, with one database transaction for everything a batch changes and says. */
@NullMarked
package dev.warren.messaging;

import org.jspecify.annotations.NullMarked;
