/** Addresses each notification with the user's current data from user-service. */
@NullMarked
package dev.warren.notifications.users;

import org.jspecify.annotations.NullMarked;
