/** What is measured of every request; nobody calls this, requests come through it. */
@NullMarked
package dev.warren.edge.metrics;

import org.jspecify.annotations.NullMarked;
