/** Somebody's personal data ends: what the runtime holds of it goes, and what comes late is not kept. */
@NullMarked
package dev.warren.messaging.erasure;

import org.jspecify.annotations.NullMarked;
