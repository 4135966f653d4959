/** Who makes the tables, and what whoever uses them may do. */
@NullMarked
package dev.warren.messaging.migrations;

import org.jspecify.annotations.NullMarked;
