/** What a service needs of the machine it runs on, and one time for all its instances, whatever their machines' clocks say. */
@NullMarked
package dev.warren.messaging.time;

import org.jspecify.annotations.NullMarked;
