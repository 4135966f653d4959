package dev.warren.notifications.domain;

import java.time.Duration;

/** What can happen next in a {@link NotificationWorld}; {@code pick} says to which order, mail or result. */
record Step(Kind kind, int pick, Fate fate, Duration time) {

    enum Kind {
        REGISTER,
        UPDATE,
        ERASE,
        CONFIRM,
        CANCEL,
        CANCEL_UNKNOWN_USER,
        /** Mails are handed to the server any number of times, late or never. */
        MAIL,
        /** Results arrive any number of times, late or never. */
        RESULT,
        TIME,
        DEADLINE
    }

    /** The result of an attempt. */
    enum Fate {
        USER_NOT_FOUND,
        LOOKUP_FAILED,
        ACCEPTED,
        REFUSED,
        NOT_NOW,
        PUT_OFF,
        /** Accepted, but nobody hears of it. */
        REPLY_LOST
    }
}
