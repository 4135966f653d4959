/** What a Micronaut application gets of the runtime: {@link dev.warren.messaging.Messaging}, its health, its clock and its ids. */
@NullMarked
package dev.warren.edge.beans;

import org.jspecify.annotations.NullMarked;
