/**
 * Verifies bearer tokens, and decides what a caller may do.
 *
 * <h2>Valid tokens</h2>
 *
 * A token needs the claims {@code sub}, {@code iat} and {@code exp}, the configured issuer and audience, and one of the
 * {@link dev.warren.edge.security.Roles}. A customer's token also needs the user's UUID. {@code exp} and {@code nbf}
 * have 30 seconds of leeway. The header {@code typ} is {@code at+jwt}, {@code application/at+jwt}, {@code JWT} or absent.
 *
 * <p>Of several roles, the first of these applies: operator, support, customer, listener and registrant (together),
 * reader, warehouse. The last four get 403 on every route outside their role, even on one that needs no token.
 *
 * <h2>Trust between services</h2>
 *
 * Every broker user that can write to the exchange {@code registry} counts as a service, including the administrators.
 * An address that it announces receives requests with their tokens. That includes an operator's token, which
 * {@code GET /traces/{traceId}} sends to each instance that asks for one. Keep such tokens short-lived, and let the
 * services connect only to each other and their dependencies.
 *
 * <h2>TLS</h2>
 *
 * A service that serves HTTPS calls other services only over HTTPS. It accepts a certificate whose subject alternative
 * names include the other service's name or its announced address. TLS therefore does not stop a forged announcement of
 * a host that has a trusted certificate. The broker's and the database's certificates must have the host names in their
 * URLs. If {@code rabbitmq.addresses} or {@code rabbitmq.port} is set, it must name the TLS port.
 *
 * <p>To trust a private certificate authority, create a trust store with
 * <a href="https://docs.oracle.com/en/java/javase/25/docs/specs/man/keytool.html">keytool</a>. It replaces the JVM's
 * authorities, so it must also have those of Stripe, the mail server and the identity provider. A PKCS #12 key store is
 * needed only if the broker or the database requires a client certificate. Name the stores in a file, and set
 * {@code JDK_JAVA_OPTIONS=@/secrets/jvm.options}:
 *
 * <pre>
 * -Djavax.net.ssl.trustStore=/secrets/trusted.p12
 * -Djavax.net.ssl.trustStorePassword=...
 * -Djavax.net.ssl.keyStore=/secrets/keys.p12
 * -Djavax.net.ssl.keyStorePassword=...
 * </pre>
 *
 * <p>A service reloads its certificate when the file changes, so write the new file under another name, and rename it.
 * It does not notice a new target of a symbolic link, which is how Kubernetes updates a Secret. In that case, and after a
 * change of a store, restart the instances one at a time. To replace an authority, add the new one to every trust store,
 * restart, replace the certificates, and then remove the old one.
 */
@NullMarked
package dev.warren.edge.security;

import org.jspecify.annotations.NullMarked;
