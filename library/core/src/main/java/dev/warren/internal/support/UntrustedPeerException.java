package dev.warren.internal.support;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A peer that cannot prove by TLS who it is, or does not believe who we are. Says which peer, what is wrong and what to do; trying again helps
 * once that is done.
 */
public final class UntrustedPeerException extends IOException {

    private static final int DEEPEST = 20;

    private UntrustedPeerException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * @param peer as it is to be named, such as {@code the broker at rabbitmq:5671}
     * @return empty if that failed for another reason
     */
    public static Optional<UntrustedPeerException> of(String peer, Throwable failure) {
        return wrong(failure)
                .map(wrong -> new UntrustedPeerException("UNTRUSTED: %s %s".formatted(peer, wrong), failure));
    }

    /** What is wrong and what to do, to follow the peer's name; empty if the call failed for another reason, or not at all. */
    public static Optional<String> wrong(@Nullable Throwable failure) {
        // The deepest cause says it best.
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(DEEPEST)
                .map(UntrustedPeerException::wrongBy)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner);
    }

    private static @Nullable String wrongBy(Throwable cause) {
        String said = String.valueOf(cause.getMessage());
        return switch (cause) {
            case CertificateExpiredException expired ->
                "presented a certificate that has expired (%s). Renew the certificate".formatted(said);
            case CertificateNotYetValidException early ->
                "presented a certificate that is not valid yet (%s). Check the clocks of both machines".formatted(said);
            case CertPathBuilderException unknown ->
                "presented a certificate from an untrusted certificate authority. Add the authority to the "
                        + "trust store in javax.net.ssl.trustStore, or install a certificate from a trusted authority"
                        + " on the server";
            case CertificateException other when said.startsWith("No ") -> forAnother(said);
            case SSLException refused
            when said.matches(".*Received fatal alert: (.*certificate.*|unknown_ca)") ->
                "rejected this service's client certificate (%s). Check the key store in javax.net.ssl.keyStore"
                        .formatted(said);
            case SSLException plain
            when said.contains("Unsupported or unrecognized SSL message") ->
                "does not use TLS. Enable TLS on the server, or connect without TLS";
            // pgjdbc looks at the name by itself, and throws nothing more special.
            default -> said.contains("could not be verified by hostnameverifier") ? forAnother(said) : null;
        };
    }

    private static String forAnother(String said) {
        return ("presented a certificate for another host name (%s). Connect with a host name that the "
                        + "certificate contains, or add this host name to the certificate")
                .formatted(said);
    }
}
