package dev.warren.messaging;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A peer that cannot prove by TLS who it is, or does not believe who we are. Says which peer, what is wrong and what to do; trying again helps
 * once that is done.
 */
@API(status = INTERNAL)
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
                "shows a certificate that has expired (%s): give it a new one".formatted(said);
            case CertificateNotYetValidException early ->
                "shows a certificate that is not valid yet (%s): compare the clocks".formatted(said);
            case CertPathBuilderException unknown ->
                "shows a certificate by an authority that is not trusted here: add the authority to the store that"
                        + " javax.net.ssl.trustStore names, or give the peer a certificate by a trusted one";
            case CertificateException other when said.startsWith("No ") -> forAnother(said);
            case SSLException refused
            when said.matches(".*Received fatal alert: (.*certificate.*|unknown_ca)") ->
                "does not accept our certificate (%s): look at what javax.net.ssl.keyStore names".formatted(said);
            case SSLException plain
            when said.contains("Unsupported or unrecognized SSL message") ->
                "does not speak TLS: have it do so, or call it without";
            // pgjdbc looks at the name by itself, and throws nothing more special.
            default -> said.contains("could not be verified by hostnameverifier") ? forAnother(said) : null;
        };
    }

    private static String forAnother(String said) {
        return "shows a certificate for another name (%s): call it by a name that is in the certificate, or put that name into it"
                .formatted(said);
    }
}
