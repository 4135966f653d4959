/** Passes requests that belong to another service on to one of its instances, so that any edge answers for the whole system; nobody calls this, requests come through it. */
@NullMarked
package dev.warren.edge.gateway;

import org.jspecify.annotations.NullMarked;
