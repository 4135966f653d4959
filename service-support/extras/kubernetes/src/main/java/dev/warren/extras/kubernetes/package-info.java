/** Finds instances in the EndpointSlices of Kubernetes. */
@NullMarked
package dev.warren.extras.kubernetes;

import org.jspecify.annotations.NullMarked;
