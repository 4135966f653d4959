/** Notifications as signed webhooks, in place of the mail server; for this service alone. */
@NullMarked
package dev.warren.notifications.webhook;

import org.jspecify.annotations.NullMarked;
