/** One account per user: orders reserve its credit, and give it back when they are paid or cancelled. Other services ask it over HTTP and the broker alone. */
@NullMarked
package dev.warren.users;

import org.jspecify.annotations.NullMarked;
