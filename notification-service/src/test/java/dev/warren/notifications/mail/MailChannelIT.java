package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.START;

import dev.warren.notifications.ChannelContract;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import dev.warren.notifications.domain.SendingRights;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MailChannelIT extends ChannelContract {

    @AutoClose
    private final ScriptedMailServer server = new ScriptedMailServer();

    @AutoClose("stop")
    private SmtpMailer mailer;

    @Override
    protected NotificationChannel channel(Duration timeout, SendingRights rights) {
        mailer = TestMailer.sendingTo(
                TestMailer.smtp("127.0.0.1", server.port(), Tls.NONE, timeout),
                rights,
                Clock.fixed(START.plusSeconds(60), ZoneOffset.UTC));
        return mailer;
    }

    @Override
    protected void otherSide(Manner manner) {
        switch (manner) {
            case TAKES -> server.answersKindly();
            case REFUSES -> server.answers(".", "554 5.6.0 malformed");
            case PUTS_OFF -> server.answers(".", "451 4.7.1 greylisted");
            case IS_BUSY -> server.answers(".", "451 4.3.0 disk full");
            case HANGS_UP -> server.answers(".", ScriptedMailServer.HANGS_UP);
            case IS_SILENT -> server.answers(".", ScriptedMailServer.SAYS_NOTHING);
            case REJECTS_US -> server.answers("MAIL", "550 who are you");
        }
    }

    @Override
    protected List<Arrived> arrived() throws MessagingException {
        var arrived = new ArrayList<Arrived>();
        for (String text : server.mails()) {
            var mail = new MimeMessage(null, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            arrived.add(new Arrived(mail.getMessageID(), mail.getHeader("To", ","), mail.getSubject()));
        }
        return arrived;
    }
}
