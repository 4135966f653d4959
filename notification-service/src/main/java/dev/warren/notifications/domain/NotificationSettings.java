package dev.warren.notifications.domain;

import dev.warren.edge.support.Ranges;
import dev.warren.events.Channel;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivery of notifications to customers, under {@code notifications}.
 *
 * @param channel {@code email} sends notifications; {@code record} only stores them and sends nothing
 * @param addressDeadline how long a notification waits before it fails, once user-service has replied that it does not
 *     know the user, 10 ms to 30 days
 * @param from the {@code From} header of every email
 * @param smtp the mail server
 */
@ConfigurationProperties("notifications")
public record NotificationSettings(
        @Bindable(defaultValue = "email") Channel channel,
        @Bindable(defaultValue = "1m") Duration addressDeadline,

        @Bindable(defaultValue = "Warren <no-reply@warren.example>")
        String from,

        SmtpSettings smtp) {

    public NotificationSettings {
        if (channel != Channel.EMAIL && channel != Channel.RECORD) {
            throw new ConfigurationException("notifications.channel must be email or record but was " + channel);
        }
        Ranges.require("notifications.address-deadline", addressDeadline, Duration.ofMillis(10), Duration.ofDays(30));
    }

    /**
     * The mail server, under {@code notifications.smtp}.
     *
     * @param host the host name or IP address of the mail server. The SMTP greeting has this machine's host name, so
     *     set the container's {@code hostname} if the server requires a fully qualified one
     * @param port the port of the mail server, 1 to 65,535
     * @param timeout the timeout for connecting, for each reply and for each write, 100 ms to 15 min; if unset, these
     *     are 30 s, 10 min and 3 min. A short timeout can cause duplicates, because the server may already have
     *     accepted the email
     * @param connections the maximum number of open connections, 1 to 64; if unset, 8, or 1 for a host of Microsoft
     *     365, which allows a mailbox only three
     * @param tls {@code implicit} uses TLS from the start (usually port 465); {@code starttls} requires STARTTLS
     *     (usually port 587); {@code none} does not encrypt. It is required unless the host is {@code localhost} or a
     *     loopback address, where the default is {@code none}
     * @param caFile a PEM file with the CA certificates that verify the server's certificate; if unset, the JVM's trust
     *     store is used
     * @param username the SMTP user name; if unset, the service does not authenticate
     * @param password the SMTP password, or the access token for {@code xoauth2}
     * @param passwordFile a file that contains the password or token, as an alternative to {@code password}; it is read
     *     for every new connection, so it can change without a restart
     * @param login the authentication method: {@code password}, which uses PLAIN or LOGIN, or {@code xoauth2}. Warren
     *     neither fetches nor renews an access token, so another program must keep the password file current
     */
    @ConfigurationProperties("smtp")
    public record SmtpSettings(
            @Bindable(defaultValue = "127.0.0.1") String host,
            @Bindable(defaultValue = "1025") int port,
            @Nullable Duration timeout,
            @Nullable Integer connections,
            @Nullable Tls tls,
            @Nullable Path caFile,
            @Nullable String username,
            @Nullable String password,
            @Nullable Path passwordFile,
            @Bindable(defaultValue = "password") Login login) {

        /** The packets of these stay on this machine. */
        private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[?::1]?");

        /** When encryption begins. */
        public enum Tls {
            NONE,
            STARTTLS,
            IMPLICIT
        }

        /** What is shown to the server. */
        public enum Login {
            PASSWORD,
            XOAUTH2
        }

        public SmtpSettings {
            Ranges.require("notifications.smtp.port", port, 1, 65_535);
            if (connections != null) {
                Ranges.require("notifications.smtp.connections", connections, 1, 64);
            }
            if (timeout != null) {
                Ranges.require("notifications.smtp.timeout", timeout, Duration.ofMillis(100), Duration.ofMinutes(15));
            }
            long passwords =
                    Stream.of(password, passwordFile).filter(Objects::nonNull).count();
            if (passwords != (username == null ? 0 : 1)) {
                throw new ConfigurationException(
                        "SMTP_LOGIN: notifications.smtp.username must be set together with exactly one of"
                                + (" notifications.smtp.password and .password-file, but the username"
                                                + " %s set and the number of password settings was %s")
                                        .formatted(username == null ? "was not" : "was", passwords));
            }
            boolean isRemote = !LOOPBACK.matcher(host.toLowerCase(Locale.ROOT)).matches();
            if (isRemote && tls == null) {
                throw new ConfigurationException(
                        ("SMTP_TLS: notifications.smtp.tls must be set, because %s is not this machine. Set"
                                        + " NOTIFICATIONS_SMTP_TLS to starttls (port 587) or implicit (port 465), or to"
                                        + " none to send emails unencrypted")
                                .formatted(host));
            }
            if (isRemote && tls == Tls.NONE && username != null) {
                throw new ConfigurationException(
                        "SMTP_PASSWORD_IN_CLEAR: notifications.smtp.tls must be starttls (port 587) or implicit (port 465) when"
                                + " notifications.smtp.username is set, but was none, and %s is not this machine"
                                        .formatted(host));
            }
        }

        /** Microsoft 365's three connections must suffice for two instances and Alertmanager. */
        public int maxConnections() {
            int byDefault = host.toLowerCase(Locale.ROOT).endsWith(".office365.com") ? 1 : 8;
            return Objects.requireNonNullElse(connections, byDefault);
        }

        @Override
        public String toString() {
            return "the mail server at %s:%s".formatted(host, port);
        }
    }
}
