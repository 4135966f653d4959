package dev.warren.notifications.mail;

import dev.warren.edge.support.Causes;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Login;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import io.micronaut.context.exceptions.ConfigurationException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * How the library is to speak to the mail server.
 *
 * @param usual for addresses in ASCII, which go through every server there is
 * @param international for all others: what is sent with {@code SMTPUTF8} is turned away by each server on its way that does not know it
 */
record SmtpSessions(Session usual, Session international) {

    private static final Duration CONNECTING = Duration.ofSeconds(30);

    /** RFC 5321, 4.5.3.2.6: a shorter timeout, while the server stores the mail, would send endless duplicates. */
    private static final Duration ANSWERING = Duration.ofMinutes(10);

    /** RFC 5321, 4.5.3.2.5. */
    private static final Duration WRITING = Duration.ofMinutes(3);

    static SmtpSessions of(SmtpSettings settings, ScheduledExecutorService writeTimeouts) {
        var usual = properties(settings);
        usual.put("mail.smtp.executor.writetimeout", writeTimeouts);
        Optional.ofNullable(settings.caFile())
                .map(Authorities::trusting)
                .ifPresent(context -> trust(context.getSocketFactory(), usual));
        var international = new Properties();
        international.putAll(usual);
        international.put("mail.mime.allowutf8", "true");
        return new SmtpSessions(Session.getInstance(usual), Session.getInstance(international));
    }

    /** The one in which a mail to this address can be written. */
    Session to(InternetAddress recipient) {
        return MailAddresses.isAscii(recipient.getAddress()) ? usual : international;
    }

    private static Properties properties(SmtpSettings settings) {
        var properties = new Properties();
        properties.put("mail.smtp.host", settings.host());
        properties.put("mail.smtp.port", Integer.toString(settings.port()));
        properties.put("mail.smtp.connectiontimeout", millis(settings, CONNECTING));
        properties.put("mail.smtp.timeout", millis(settings, ANSWERING));
        properties.put("mail.smtp.writetimeout", millis(settings, WRITING));
        properties.put("mail.smtp.ssl.enable", Boolean.toString(settings.tls() == Tls.IMPLICIT));
        properties.put("mail.smtp.starttls.enable", Boolean.toString(settings.tls() == Tls.STARTTLS));
        // Otherwise a man in the middle could remove the server's offer of STARTTLS.
        properties.put("mail.smtp.starttls.required", Boolean.toString(settings.tls() == Tls.STARTTLS));
        properties.put("mail.smtp.ssl.protocols", "TLSv1.3 TLSv1.2");
        properties.put("mail.smtp.ssl.checkserveridentity", "true");
        properties.put("mail.smtp.auth", Boolean.toString(settings.username() != null));
        properties.put("mail.smtp.auth.mechanisms", settings.login() == Login.XOAUTH2 ? "XOAUTH2" : "PLAIN LOGIN");
        // A connection is closed because it is broken, or the service stops: not worth waiting for a goodbye.
        properties.put("mail.smtp.quitwait", "false");
        return properties;
    }

    private static String millis(SmtpSettings settings, Duration usually) {
        return Long.toString(
                Optional.ofNullable(settings.timeout()).orElse(usually).toMillis());
    }

    private static void trust(SSLSocketFactory sockets, Properties properties) {
        properties.put("mail.smtp.ssl.socketFactory", sockets);
        // The library would try once more with what the JVM trusts.
        properties.put("mail.smtp.socketFactory.fallback", "false");
    }

    /** Authorities that certificates may be by, from a PEM file. */
    private static final class Authorities {

        private Authorities() {}

        /**
         * Trusts those of the file and no others.
         *
         * @throws ConfigurationException {@code SMTP_CA_FILE} if there is none in it
         */
        static SSLContext trusting(Path pem) {
            try (var file = Files.newInputStream(pem)) {
                var authorities = CertificateFactory.getInstance("X.509").generateCertificates(file);
                if (authorities.isEmpty()) {
                    throw unusable(pem, "it contains no certificate", null);
                }
                var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                trust.init(store(authorities));
                var context = SSLContext.getInstance("TLS");
                context.init(null, trust.getTrustManagers(), null);
                return context;
            } catch (IOException | GeneralSecurityException e) {
                throw unusable(pem, Causes.kind(e), e);
            }
        }

        private static KeyStore store(Collection<? extends Certificate> authorities)
                throws GeneralSecurityException, IOException {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            return store;
        }

        private static ConfigurationException unusable(Path pem, String why, @Nullable Exception cause) {
            return new ConfigurationException(
                    ("SMTP_CA_FILE: Cannot load CA certificates from %s (%s). Change the setting"
                                    + " notifications.smtp.ca-file to the path of a readable PEM file with certificates")
                            .formatted(pem, why),
                    cause);
        }
    }
}
