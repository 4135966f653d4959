package dev.warren.local;

import com.icegreen.greenmail.smtp.SmtpServer;
import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import jakarta.mail.util.StreamProvider;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.eclipse.angus.mail.util.MailStreamProvider;

/**
 * Accepts every mail over SMTP on 127.0.0.1, delivers none, and shows them over HTTP: {@code GET /} as a page, {@code GET
 * /api/v1/messages?limit=50} as JSON in Mailpit's shape. It keeps the newest in memory and lives as long as its JVM.
 * Thread-safe.
 */
public final class MailSink implements AutoCloseable {
    /** How many mails are kept unless said otherwise; {@link #total()} counts the forgotten ones too. */
    public static final int CAPACITY = 10_000;

    private static final long START_MILLIS = Await.LIMIT.toMillis();
    /** RFC 5321 asks servers to wait five minutes for the next command. */
    private static final int IDLE_MILLIS = 300_000;

    static {
        // Otherwise Jakarta Mail looks through every jar for it, for every part of every mail.
        System.setProperty(StreamProvider.class.getName(), MailStreamProvider.class.getName());
    }

    /** Where GreenMail may put what the {@link Mailbox} has received already. */
    private static final GreenMailUser NOBODY = (GreenMailUser) Proxy.newProxyInstance(
            GreenMailUser.class.getClassLoader(),
            new Class<?>[] {GreenMailUser.class},
            (proxy, method, arguments) -> null);

    private final Mailbox mailbox;
    private final ExecutorService httpThreads = Executors.newVirtualThreadPerTaskExecutor();
    private final GreenMail mail;
    private final HttpServer http;
    private final boolean encrypted;

    private MailSink(int smtpPort, int httpPort, int capacity, Optional<Certificates> certificates) throws IOException {
        mailbox = new Mailbox(capacity);
        encrypted = certificates.isPresent();
        certificates.ifPresent(Certificates::giveGreenMail);
        ServerSetup setup = new ServerSetup(
                smtpPort, "127.0.0.1", encrypted ? ServerSetup.PROTOCOL_SMTPS : ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(START_MILLIS);
        mail = new SingleSessionGreenMail(setup);
        // Instead of one mailbox for each address, which would be kept for ever.
        mail.getUserManager().setMessageDeliveryHandler((message, recipient) -> {
            mailbox.receive(message);
            return NOBODY;
        });
        http = httpServer(new InetSocketAddress("127.0.0.1", httpPort), certificates);
        http.setExecutor(httpThreads);
        http.createContext("/", new MailSinkPages(mailbox));
    }

    private static HttpServer httpServer(InetSocketAddress address, Optional<Certificates> certificates)
            throws IOException {
        if (certificates.isEmpty()) {
            return HttpServer.create(address, 0);
        }
        HttpsServer server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificates.get().context()));
        return server;
    }

    /** Starts on two free ports. */
    public static MailSink start() {
        return start(Ports.anyFree(), Ports.anyFree());
    }

    /** Starts on two free ports and keeps so many mails, about 2 KiB each. */
    public static MailSink keeping(int capacity) {
        return start(Ports.anyFree(), Ports.anyFree(), capacity, Optional.empty());
    }

    /**
     * Starts and returns once both ports accept connections.
     *
     * @throws LocalException {@code MAIL_SINK_NOT_STARTED} when a port is taken; then neither is held
     */
    public static MailSink start(int smtpPort, int httpPort) {
        return start(smtpPort, httpPort, CAPACITY, Optional.empty());
    }

    /** The same over TLS, from the first byte on: SMTPS and HTTPS. All of a JVM have the certificates of the first. */
    public static MailSink start(int smtpPort, int httpPort, Certificates certificates) {
        return start(smtpPort, httpPort, CAPACITY, Optional.of(certificates));
    }

    private static MailSink start(int smtpPort, int httpPort, int capacity, Optional<Certificates> certificates) {
        if (!Ports.isFree(smtpPort)) {
            throw new LocalException(
                    "MAIL_SINK_NOT_STARTED", "port " + smtpPort + " (SMTP) is in use; free it or choose another");
        }
        MailSink sink = null;
        try {
            sink = new MailSink(smtpPort, httpPort, capacity, certificates);
            sink.mail.start();
            sink.smtp().setClientSocketTimeout(IDLE_MILLIS);
            sink.http.start();
            return sink;
        } catch (IOException | RuntimeException e) {
            if (sink != null) {
                sink.close();
            }
            throw new LocalException(
                    "MAIL_SINK_NOT_STARTED",
                    "the mail sink needs the free ports " + smtpPort + " (SMTP) and " + httpPort + " (HTTP): "
                            + e.getMessage(),
                    e);
        }
    }

    /** As a process of its own: SMTP port, HTTP port, and for TLS the folder of the certificates. It ends on SIGTERM. */
    public static void main(String[] arguments) {
        int smtp = Integer.parseInt(arguments[0]);
        int http = Integer.parseInt(arguments[1]);
        MailSink sink =
                arguments.length == 2 ? start(smtp, http) : start(smtp, http, new Certificates(Path.of(arguments[2])));
        System.out.println("The mail sink accepts email on port " + sink.smtpPort() + " and shows it at " + sink.uri());
    }

    public int smtpPort() {
        return smtp().getPort();
    }

    private SmtpServer smtp() {
        return encrypted ? mail.getSmtps() : mail.getSmtp();
    }

    /** The page; the JSON is below it. */
    public URI uri() {
        return URI.create((encrypted ? "https" : "http") + "://127.0.0.1:"
                + http.getAddress().getPort());
    }

    /** The newest mails that are still kept, newest first. */
    public List<ReceivedMail> newest(int limit) {
        return mailbox.newest(limit);
    }

    /** How many mails came since the start. */
    public long total() {
        return mailbox.total();
    }

    /** Closes both ports and forgets every mail. */
    @Override
    public void close() {
        http.stop(0);
        httpThreads.shutdownNow();
        mail.stop();
    }
}
