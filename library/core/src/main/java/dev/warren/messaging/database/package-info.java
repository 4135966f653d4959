/** Statements, tables of states and transactions, and what errors of the database mean; for the engine and for whoever implements {@link dev.warren.messaging.States}. */
@NullMarked
package dev.warren.messaging.database;

import org.jspecify.annotations.NullMarked;
