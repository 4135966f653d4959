package dev.warren.notifications.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.jspecify.annotations.Nullable;

/**
 * What a mail server said against a mail. Its words are left out, as they tend to repeat the address.
 *
 * @param command what it was asked, {@code AUTH}, {@code MAIL}, {@code RCPT} or {@code DATA}, the mail itself included
 * @param code its reply, 400 to 599; or -1 if there was none
 * @param status the enhanced code (RFC 3463) without its first digit, such as {@code 1.1}; empty if there was none
 */
record SmtpAnswer(String command, int code, String status) {

    static final SmtpAnswer NONE = new SmtpAnswer("nothing", -1, "");

    private static final Pattern REPLY =
            Pattern.compile("([45]\\d\\d)(?:[ -][45]\\.(\\d{1,3}\\.\\d{1,3})\\b)?.*", Pattern.DOTALL);

    static SmtpAnswer of(MessagingException failure) {
        for (Exception e = failure; e instanceof MessagingException mail; e = mail.getNextException()) {
            Optional<String> command = command(e);
            if (command.isPresent()) {
                return of(command.get(), e.getMessage());
            }
        }
        return NONE;
    }

    private static Optional<String> command(Exception failure) {
        return Optional.ofNullable(
                switch (failure) {
                    case SMTPAddressFailedException recipient -> "RCPT";
                    case SMTPSendFailedException send -> send.getCommand().startsWith("MAIL") ? "MAIL" : "DATA";
                    case AuthenticationFailedException login -> "AUTH";
                    default -> null;
                });
    }

    private static SmtpAnswer of(String command, @Nullable String reply) {
        Matcher parts = REPLY.matcher(reply == null ? "" : reply);
        if (!parts.matches()) {
            return NONE;
        }
        int code = Integer.parseInt(parts.group(1));
        String status = Optional.ofNullable(parts.group(2)).orElse("");
        return new SmtpAnswer(command, code, status);
    }

    boolean isForGood() {
        return code >= 500;
    }

    /** Whether the connection is good for another mail. After a refusal for the time being some servers, postscreen for one, take nothing on it. */
    boolean leavesConnectionOpen() {
        return isForGood();
    }

    @Override
    public String toString() {
        String enhanced = status.isEmpty() ? "" : " " + code / 100 + "." + status;
        return code < 0 ? "no reply" : code + enhanced + " to " + command;
    }

    /** What the refusal of a mail is about, and so what becomes of the mail. */
    enum Refusal {
        /** The address is wrong, or the mail itself: it will be refused however often it is sent. */
        FOR_GOOD,
        /** This recipient, now: greylisted, over quota, unreachable. Minutes or days later it is taken. */
        FOR_NOW,
        /** A permanent reply that blames neither, so the cause may be the shop's account, which can be fixed. */
        UNEXPLAINED,
        /** The server or our login and sender, whatever the mail: it is as good as down. */
        OF_ANY_MAIL;

        /** The sender's address is bad, which servers such as Postfix say when they are told the recipient's. */
        private static final Set<String> BAD_SENDER = Set.of("1.7", "1.8");

        /**
         * RFC 3463 and 7505: a wrong, ambiguous, moved or disabled address, a domain without mail, a message that is too
         * large, or its content. A reply's text is no evidence, because each server has its own.
         */
        private static final Pattern OF_RECIPIENT_OR_MESSAGE =
                Pattern.compile("1\\.([1-46]|10)|2\\.[13]|3\\.4|6\\.\\d+");

        private static final String FULL_MAILBOX = "2.2";

        static Refusal of(SmtpAnswer answer) {
            if (answer.code() < 0 || answer.code() == 421 || answer.command().equals("AUTH")) {
                return OF_ANY_MAIL;
            }
            if (answer.command().equals("MAIL") || BAD_SENDER.contains(answer.status())) {
                return OF_ANY_MAIL;
            }
            return answer.isForGood() ? forGood(answer) : forNow(answer);
        }

        /** 3.x is about the server's system. After the mail, what has no other code is its own trouble; before it, greylisting often has none. */
        private static Refusal forNow(SmtpAnswer answer) {
            boolean isTrouble = answer.status().startsWith("3.")
                    || answer.status().isEmpty() && answer.command().equals("DATA");
            return isTrouble ? OF_ANY_MAIL : FOR_NOW;
        }

        private static Refusal forGood(SmtpAnswer answer) {
            if (answer.status().equals(FULL_MAILBOX) || answer.status().isEmpty() && answer.code() == 552) {
                return FOR_NOW;
            }
            return OF_RECIPIENT_OR_MESSAGE.matcher(answer.status()).matches() ? FOR_GOOD : UNEXPLAINED;
        }
    }
}
