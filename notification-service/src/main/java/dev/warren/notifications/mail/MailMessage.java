package dev.warren.notifications.mail;

import dev.warren.notifications.domain.SendMail;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.StreamProvider;
import java.time.Instant;
import java.util.Date;
import org.eclipse.angus.mail.util.MailStreamProvider;

/** A mail in its form for the wire: plain text and HTML, under a Message-ID of our own. */
final class MailMessage extends MimeMessage {

    private static final String CHARSET = "UTF-8";

    static {
        // Without the name the library looks through every jar for it, several times a mail: six times the work of all
        // the rest.
        System.getProperties().putIfAbsent(StreamProvider.class.getName(), MailStreamProvider.class.getName());
    }

    private final String id;

    private MailMessage(Session session, String id) {
        super(session);
        this.id = id;
    }

    /** With which it can be sent, and no other: the two write addresses in different letters. */
    Session session() {
        return session;
    }

    static MailMessage of(
            SendMail mail, MailText text, InternetAddress from, InternetAddress to, Session session, Instant now)
            throws MessagingException {
        var message = new MailMessage(session, mail.messageId());
        message.setFrom(from);
        message.setRecipient(Message.RecipientType.TO, to);
        message.setSubject(UserText.inHeader(text.subject()), CHARSET);
        message.setSentDate(Date.from(now));
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setHeader("X-Warren-Order", mail.notice().orderId().toString());
        message.setContent(new MimeMultipart("alternative", part(text.plain(), "plain"), part(text.html(), "html")));
        message.saveChanges();
        return message;
    }

    private static MimeBodyPart part(String text, String subtype) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(text, CHARSET, subtype);
        return part;
    }

    /** Called whenever the headers are updated; the library would make a new id each time. */
    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", id);
    }
}
