/** Checks a service against its database and broker, before a deployment and at startup. Not API. */
@NullMarked
package dev.warren.messaging.check;

import org.jspecify.annotations.NullMarked;
