/** The manifests under {@code deploy/kubernetes}, held against Kubernetes' models and against the services. */
package dev.warren.system.kubernetes;
