package dev.warren.system.bench;

import java.util.Locale;

/** How the shop is configured and used during a measurement. The settings are measured in this order. */
enum Setting {
    LIVE("customers' tokens, a price list, Prefer: wait, stock as approver, the fake Stripe server and SMTP"),
    ENGINE("orders name their prices and do not wait; no tokens, approver, Stripe or email in an isolated system");

    private final String description;

    Setting(String description) {
        this.description = description;
    }

    /** Returns the name in options and reports. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String heading() {
        return "%s setting: %s".formatted(label(), description);
    }
}
