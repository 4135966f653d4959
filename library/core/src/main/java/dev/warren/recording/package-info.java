/** Replaces the database and the broker in the tests of an application, for the starters of all frameworks. */
@NullMarked
package dev.warren.recording;

import org.jspecify.annotations.NullMarked;
