package dev.warren.local;

import com.icegreen.greenmail.Managers;
import com.icegreen.greenmail.server.AbstractServer;
import com.icegreen.greenmail.server.ProtocolHandler;
import com.icegreen.greenmail.smtp.SmtpHandler;
import com.icegreen.greenmail.smtp.SmtpServer;
import com.icegreen.greenmail.smtp.commands.DataCommand;
import com.icegreen.greenmail.smtp.commands.SmtpCommand;
import com.icegreen.greenmail.smtp.commands.SmtpCommandRegistry;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.InputStream;
import java.net.Socket;
import java.util.Map;
import java.util.Properties;

/** An SMTP server that parses all mails in one session. GreenMail creates one per mail, which searches every jar. */
final class SingleSessionGreenMail extends GreenMail {

    private static final Session SESSION = newSession();

    private static final SmtpCommand DATA = new DataCommand() {
        @Override
        protected MimeMessage parseMimeMessage(InputStream content) {
            try {
                return new MimeMessage(SESSION, content);
            } catch (MessagingException e) {
                throw new IllegalArgumentException("The mail cannot be parsed", e);
            }
        }
    };

    private static final SmtpCommandRegistry COMMANDS = new SmtpCommandRegistry() {
        @Override
        public SmtpCommand getCommand(String name) {
            return name.equals("DATA") ? DATA : super.getCommand(name);
        }
    };

    SingleSessionGreenMail(ServerSetup setup) {
        super(setup);
    }

    @Override
    protected Map<String, AbstractServer> createServices(ServerSetup[] setups, Managers shared) {
        return Map.of(setups[0].getProtocol(), new SmtpServer(setups[0], shared) {
            @Override
            protected ProtocolHandler createProtocolHandler(Socket client) {
                return new SmtpHandler(COMMANDS, shared.getSmtpManager(), client, setups[0]);
            }
        });
    }

    private static Session newSession() {
        var properties = new Properties();
        properties.setProperty("mail.mime.allowutf8", "true");
        return Session.getInstance(properties);
    }
}
