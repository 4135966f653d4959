package dev.warren.notifications.mail;

import com.ibm.icu.text.IDNA;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.util.regex.Pattern;

/** Addresses as they go to a mail server: without separators, so that nobody's address can hold a command or a header. */
final class MailAddresses {

    private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");
    private static final Pattern SAFE = Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Z}<>(),;:\"\\[\\]\\\\@]+");

    /** UTS 46 without its transitional way, which would send the mails for {@code straße.de} to {@code strasse.de}, somebody else's. */
    private static final int RULES =
            IDNA.USE_STD3_RULES | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ | IDNA.NONTRANSITIONAL_TO_ASCII;

    private MailAddresses() {}

    static boolean isAscii(String text) {
        return ASCII.matcher(text).matches();
    }

    /** With its domain in ASCII. What stands before the @ may be in any letters, which not every server takes. */
    static InternetAddress recipient(String name, String email) throws UnusableAddressException {
        int at = email.lastIndexOf('@');
        String local = at < 0 ? "" : email.substring(0, at);
        String domain = domain(email.substring(at + 1));
        if (!SAFE.matcher(local).matches() || !SAFE.matcher(domain).matches()) {
            throw new UnusableAddressException("the value is not a single valid email address");
        }
        try {
            return new InternetAddress(local + "@" + domain, UserText.inHeader(UserText.plain(name)), "UTF-8");
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An international domain in its ASCII form. */
    private static String domain(String domain) throws UnusableAddressException {
        if (isAscii(domain)) {
            return domain;
        }
        var ascii = new StringBuilder();
        var info = new IDNA.Info();
        IDNA.getUTS46Instance(RULES).nameToASCII(domain, ascii, info);
        if (info.hasErrors()) {
            throw new UnusableAddressException("the domain cannot be converted to ASCII");
        }
        return ascii.toString();
    }

    /** @throws IllegalArgumentException if it is not exactly one address, with or without a name */
    static InternetAddress sender(String from) {
        try {
            return new InternetAddress(from, true);
        } catch (AddressException e) {
            throw new IllegalArgumentException(
                    "notifications.from must be one address such as Warren <no-reply@warren.example> but was " + from,
                    e);
        }
    }

    /** Nothing can be sent to an address, however often it is tried. Says why, but never which address. */
    static final class UnusableAddressException extends Exception {

        private static final long serialVersionUID = 1L;

        UnusableAddressException(String message) {
            super(message);
        }
    }
}
