/** The dead letters of a service over HTTP, for operators. */
@NullMarked
package dev.warren.edge.deadletters;

import org.jspecify.annotations.NullMarked;
