/** Queries, taken only as their operation says; nobody calls this, requests come through it. */
@NullMarked
package dev.warren.edge.query;

import org.jspecify.annotations.NullMarked;
