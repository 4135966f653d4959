/** Sends signed webhooks that follow the Standard Webhooks specification. */
@NullMarked
package dev.warren.extras.webhooks;

import org.jspecify.annotations.NullMarked;
