package dev.warren.system.check;

import dev.warren.system.check.Evidence.ReceivedEmails;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Recipient;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the notifications and the emails: I13. */
final class Mails {

    private record About(@Nullable UUID order, String template) {
        @Override
        public String toString() {
            return template + " of order " + order;
        }
    }

    private static final int SERIALS_OF_A_STEP = 16;

    private static final String OF_A_SHIPMENT = "ORDER_SHIPPED#";

    private Mails() {}

    /** Every confirmed or cancelled order has a notification, which was sent if the customer has an address. */
    static void outcomesNotified(Facts facts, Findings found) {
        Map<About, Notification> notifications = notifications(facts);
        Map<UUID, Recipient> recipients = recipients(facts);
        for (Order order : facts.evidence.books().orders()) {
            if (order.isOpen()) {
                continue;
            }
            var about = new About(order.id(), "ORDER_" + order.status());
            requireSent(about, notifications.get(about), recipients.get(order.userId()), found);
        }
    }

    private static void requireSent(
            About about, @Nullable Notification it, @Nullable Recipient recipient, Findings found) {
        if (it == null) {
            found.add("notification", about, "one", "none");
        } else if (hasAddress(recipient)) {
            boolean refused = "REFUSED_BY_MAIL_SERVER".equals(it.failure());
            if (!it.status().equals("SENT") && !refused) {
                found.add("notification", about, "SENT", it.status() + " " + it.failure());
            }
        } else if (!it.status().equals("FAILED") && !it.status().equals("SENT")) {
            found.add("notification", about, "SENT before the address was erased, or FAILED", it.status());
        }
    }

    /** Each shipment and each correction has an email, unless a correction outdates it. No other event has one. */
    static void oneForEachShipment(Facts facts, Findings found) {
        Map<About, Notification> notifications = notifications(facts);
        Map<UUID, Recipient> recipients = recipients(facts);
        var due = new HashSet<About>();
        for (Order order : facts.evidence.books().orders()) {
            for (Event event : facts.historyOf(order.id())) {
                var about = new About(order.id(), template(event));
                if (about.template().startsWith(OF_A_SHIPMENT)) {
                    due.add(about);
                    Notification it = notifications.get(about);
                    if (it == null || !it.status().equals("SKIPPED") || !isBeforeCorrection(event, order, facts)) {
                        requireSent(about, it, recipients.get(order.userId()), found);
                    }
                }
            }
        }
        for (About about : notifications.keySet()) {
            if (about.template().startsWith(OF_A_SHIPMENT)
                    && !due.contains(new About(about.order(), original(about.template())))) {
                found.add("notification", about, "about a shipment", "without one");
            }
        }
    }

    private static boolean isBeforeCorrection(Event event, Order order, Facts facts) {
        return facts.historyOf(order.id()).stream()
                .anyMatch(it -> it.kind().equals(SagaTable.CORRECTED) && it.sequence() > event.sequence());
    }

    /** Every event about a refund has a notification. */
    static void refundsNotified(Facts facts, Findings found) {
        Map<About, Notification> notifications = notifications(facts);
        for (Event event : facts.events) {
            var about = new About(event.order(), template(event));
            if (about.template().startsWith("REFUND") && !notifications.containsKey(about)) {
                found.add("notification", about, "one", "none");
            }
        }
    }

    /** The emails that the mail server received match the notifications. */
    static void arrived(Facts facts, Findings found) {
        ReceivedEmails received = facts.evidence.receivedEmails().orElseThrow();
        Map<About, Notification> notifications = notifications(facts);
        Map<UUID, Recipient> recipients = recipients(facts);
        Map<About, List<Mail>> mails = new HashMap<>();
        Map<String, About> ids = new HashMap<>();
        // Subjects do not tell further mails apart.
        Map<String, About> further = new HashMap<>();
        notifications.forEach((about, it) -> {
            if (about.template().contains("#")) {
                further.put(it.id().toString(), about);
            }
        });
        for (Mail mail : received.mails()) {
            var about = further.getOrDefault(
                    mail.messageId().replaceAll("<|@.*", ""), new About(mail.order(), mail.template()));
            mails.computeIfAbsent(about, it -> new ArrayList<>()).add(mail);
            About other = ids.putIfAbsent(mail.messageId(), about);
            if (other != null && !other.equals(about)) {
                found.add("Message-ID", mail.messageId(), "used by one email", other + " and " + about);
            }
            addressee(mail, about, facts, recipients, found);
        }
        int duplicates = 0;
        for (var entry : mails.entrySet()) {
            duplicates += entry.getValue().size() - 1;
            long different =
                    entry.getValue().stream().map(Mail::messageId).distinct().count();
            if (different > 1) {
                found.add("email", entry.getKey(), "one Message-ID", different);
            }
        }
        if (duplicates > received.windows()) {
            found.add("number of", "duplicate emails", "at most " + received.windows(), duplicates);
        }
        notifications.forEach((about, it) -> {
            boolean came = mails.containsKey(about);
            if (it.status().equals("SENT") && !came) {
                found.add("email", about, "in the mail sink (its notification is SENT)", "missing");
            }
            if ("REFUSED_BY_MAIL_SERVER".equals(it.failure())
                    && received.refused().stream()
                            .noneMatch(id -> id.contains(it.id().toString()))) {
                found.add("email", about, "refused by the mail server (as its notification records)", "not refused");
            }
        });
    }

    private static void addressee(
            Mail mail, About about, Facts facts, Map<UUID, Recipient> recipients, Findings found) {
        Order order = facts.orders.get(mail.order());
        if (order == null) {
            found.add("email", mail.messageId(), "about an existing order", about);
            return;
        }
        boolean happened = facts.transitionsOf(order.id()).stream()
                .anyMatch(event -> about.template().equals(template(event)));
        if (!happened && !about.template().contains("#")) {
            found.add("email", mail.messageId(), "about an event that occurred", about);
        }
        Recipient recipient = recipients.get(order.userId());
        if (recipient == null || !recipient.isErased() && !mail.to().equalsIgnoreCase(recipient.email())) {
            found.add("email", mail.messageId(), "to the user of order " + order.id(), "to another address");
        }
    }

    /** Returns the template of the email of which this one is a copy, or the same. It must have a serial. */
    static String original(String template) {
        int start = template.indexOf('#') + 1;
        long serial = Long.parseLong(template.substring(start));
        return template.substring(0, start) + (serial - serial % SERIALS_OF_A_STEP);
    }

    static String template(Event event) {
        return switch (event.kind()) {
            case "order.confirmed" -> "ORDER_CONFIRMED";
            case "order.cancelled" -> "ORDER_CANCELLED";
            case SagaTable.SHIPPED, SagaTable.CORRECTED -> OF_A_SHIPMENT + event.sequence() * SERIALS_OF_A_STEP;
            case "payment.refund-succeeded" -> "REFUND_SUCCEEDED#" + event.sequence() * SERIALS_OF_A_STEP;
            case "payment.refund-failed" -> "REFUND_FAILED#" + event.sequence() * SERIALS_OF_A_STEP;
            default -> "";
        };
    }

    private static boolean hasAddress(@Nullable Recipient recipient) {
        return recipient != null && recipient.email() != null;
    }

    private static Map<About, Notification> notifications(Facts facts) {
        return facts.evidence.books().notifications().stream()
                .collect(Collectors.toMap(
                        it -> new About(it.orderId(), it.template()), Function.identity(), (one, other) -> one));
    }

    private static Map<UUID, Recipient> recipients(Facts facts) {
        return facts.evidence.books().recipients().stream()
                .collect(Collectors.toMap(Recipient::userId, Function.identity()));
    }
}
