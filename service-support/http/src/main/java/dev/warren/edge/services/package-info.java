/** Announces this instance in the service registry, and lists the live instances over HTTP. */
@NullMarked
package dev.warren.edge.services;

import org.jspecify.annotations.NullMarked;
