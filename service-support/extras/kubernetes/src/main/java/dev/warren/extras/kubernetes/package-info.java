/**
 * Finds instances in the EndpointSlices of Kubernetes. order-service includes this module.
 *
 * <p>Set {@code warren.kubernetes.selector} to a label selector for Services in the gateway's namespace, such as
 * {@code warren=routed}. The pod needs {@code automountServiceAccountToken: true}, the permission to list
 * {@code endpointslices.discovery.k8s.io}, and a network policy that allows the API server and the endpoints.
 *
 * <p>Each endpoint that is not terminating becomes a foreign instance with the Service's name and the readiness that
 * Kubernetes reports. Only this gateway knows it, and forwards {@code /NAME} and the paths below to it. A secured
 * gateway does so only for an operator, unless a routing rule names the service. It uses the port named {@code http} or
 * {@code https}, or else the first, and connects with HTTPS only if it serves HTTPS itself. Heartbeats with the same
 * address and port take precedence over an endpoint.
 */
@NullMarked
package dev.warren.extras.kubernetes;

import org.jspecify.annotations.NullMarked;
