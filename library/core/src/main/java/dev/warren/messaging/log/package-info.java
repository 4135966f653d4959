/** Logging that stays readable while a problem lasts. Not API. */
@NullMarked
package dev.warren.messaging.log;

import org.jspecify.annotations.NullMarked;
