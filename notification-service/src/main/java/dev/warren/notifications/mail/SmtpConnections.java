package dev.warren.notifications.mail;

import dev.warren.edge.support.CrashPoints;
import dev.warren.notifications.mail.MailAddresses.UnusableAddressException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.time.Duration;
import org.apache.commons.pool2.BaseKeyedPooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericKeyedObjectPool;
import org.apache.commons.pool2.impl.GenericKeyedObjectPoolConfig;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * Connections to the mail server that stay open between mails: used by one thread at a time, and closed when they rest, or as soon as
 * anything is wrong with them. Thread-safe.
 */
final class SmtpConnections implements AutoCloseable {

    /** Servers hang up on idle clients: a connection that rested longer than this is asked whether it is still there. */
    private static final Duration FRESH = Duration.ofSeconds(5);

    /** Firewalls forget idle connections without a word, and the next mail would wait for its answer until the time-out. */
    private static final Duration LONGEST_REST = Duration.ofMinutes(1);

    private final SmtpSessions sessions;
    private final GenericKeyedObjectPool<Session, CrashableTransport> pool;

    SmtpConnections(SmtpSessions sessions, SmtpLogin login, Greetings greetings, int most) {
        this.sessions = sessions;
        var settings = new GenericKeyedObjectPoolConfig<CrashableTransport>();
        settings.setMaxTotal(most);
        settings.setMaxTotalPerKey(most);
        settings.setMaxIdlePerKey(most);
        settings.setTestOnBorrow(true);
        settings.setMinEvictableIdleDuration(LONGEST_REST);
        settings.setTimeBetweenEvictionRuns(LONGEST_REST.dividedBy(4));
        settings.setNumTestsPerEvictionRun(-1);
        settings.setJmxEnabled(false);
        pool = new GenericKeyedObjectPool<>(new Factory(login, greetings), settings);
    }

    /** A failure after the server was given the recipient, which the email itself may therefore have caused. */
    static final class TransferException extends Exception {

        private final MessagingException failure;

        private TransferException(MessagingException failure) {
            super(failure);
            this.failure = failure;
        }

        MessagingException failure() {
            return failure;
        }
    }

    private static final class Factory extends BaseKeyedPooledObjectFactory<Session, CrashableTransport> {

        private final SmtpLogin login;
        private final Greetings greetings;

        Factory(SmtpLogin login, Greetings greetings) {
            this.login = login;
            this.greetings = greetings;
        }

        @Override
        public CrashableTransport create(Session session) throws MessagingException {
            var connection = new CrashableTransport(session, greetings);
            login.connect(connection);
            return connection;
        }

        @Override
        public PooledObject<CrashableTransport> wrap(CrashableTransport connection) {
            return new DefaultPooledObject<>(connection);
        }

        @Override
        public boolean validateObject(Session session, PooledObject<CrashableTransport> connection) {
            return connection.getIdleDuration().compareTo(FRESH) < 0
                    || connection.getObject().isConnected();
        }

        @Override
        public void destroyObject(Session session, PooledObject<CrashableTransport> connection)
                throws MessagingException {
            connection.getObject().close();
        }
    }

    /**
     * Blocks until the server has taken the mail or refused it, or a time-out has passed.
     *
     * @throws UnusableAddressException if this server cannot be given the address
     * @throws TransferException if it failed from {@code RCPT TO} on
     */
    void send(MailMessage mail) throws MessagingException, UnusableAddressException, TransferException {
        Session session = mail.session();
        CrashableTransport connection = take(session);
        connection.hasRecipient = false;
        boolean good = false;
        try {
            if (session == sessions.international() && !connection.supportsExtension("SMTPUTF8")) {
                good = true;
                throw new UnusableAddressException(
                        "the part before the @ is not ASCII, and the mail server does not offer SMTPUTF8");
            }
            connection.sendMessage(mail, mail.getAllRecipients());
            good = true;
        } catch (MessagingException e) {
            good = SmtpAnswer.of(e).leavesConnectionOpen();
            if (connection.hasRecipient) {
                throw new TransferException(e);
            }
            throw e;
        } finally {
            giveBack(session, connection, good);
        }
    }

    private CrashableTransport take(Session session) throws MessagingException {
        try {
            return pool.borrowObject(session);
        } catch (MessagingException e) {
            throw e;
        } catch (Exception e) {
            // Interrupted or closed: the service stops.
            throw new MessagingException("Could not get a connection to the mail server", e);
        }
    }

    private void giveBack(Session session, CrashableTransport connection, boolean good) throws MessagingException {
        if (good) {
            pool.returnObject(session, connection);
            return;
        }
        try {
            pool.invalidateObject(session, connection);
        } catch (Exception e) {
            // It was of no use any more.
        }
    }

    @Override
    public void close() {
        pool.close();
    }

    /** Adds a crash point at which the outcome is unknown: the mail is sent, and the server has not replied. */
    private static final class CrashableTransport extends SMTPTransport {

        private static final String END_OF_MAIL = ".";

        private final Greetings greetings;
        private boolean isGreeted;
        private boolean hasRecipient;

        CrashableTransport(Session session, Greetings greetings) {
            // Without the name of a protocol it would not look for mail.smtp.host, and take localhost.
            super(session, new URLName("smtp", null, -1, null, null, null));
            this.greetings = greetings;
        }

        @Override
        protected int readServerResponse() throws MessagingException {
            if (isGreeted) {
                return super.readServerResponse();
            }
            isGreeted = true;
            return greetings.await(super::readServerResponse);
        }

        @Override
        protected void rcptTo() throws MessagingException {
            hasRecipient = true;
            super.rcptTo();
        }

        @Override
        protected void sendCommand(String command) throws MessagingException {
            super.sendCommand(command);
            if (command.equals(END_OF_MAIL)) {
                CrashPoints.effectUnanswered();
            }
        }
    }
}
