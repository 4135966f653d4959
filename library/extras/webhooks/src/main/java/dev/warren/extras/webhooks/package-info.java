/** Sends signed webhooks as the Standard Webhooks specification has them. */
@NullMarked
package dev.warren.extras.webhooks;

import org.jspecify.annotations.NullMarked;
