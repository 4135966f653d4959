package dev.warren.notifications.domain;

import dev.warren.events.NotificationFailure;
import dev.warren.events.NotificationId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a notification has come to. */
public sealed interface Notification {

    Notice notice();

    /** When it entered its status. */
    Instant since();

    default NotificationId id() {
        return notice().id();
    }

    /**
     * user-service does not know the user. Usually the event of an erasure is about to arrive.
     *
     * @param deadline when it is given up
     */
    record WaitingForAddress(Notice notice, Instant since, Instant deadline) implements Notification {}

    /**
     * On its way. The state is the stored intent of the mail, resumed at its deadline.
     *
     * @param attempts how many attempts ended without the mail being taken, as far as anybody knows
     * @param deadline when to try again, unless the mail is taken or refused by then
     * @param putOffSince when the mail server first refused it for the time being; null if it never did
     * @param isAccountRefused whether the last refusal may have been about the shop's account
     */
    record Sending(
            Notice notice,
            Instant since,
            int attempts,
            Instant deadline,
            @Nullable Instant putOffSince,
            boolean isAccountRefused)
            implements Notification {

        /**
         * When others are asked to send it, unless whoever is at it says so by {@link SendingRights}: an attempt may take as long as the mail
         * server wants, and one that a crash has ended is soon made again.
         */
        public static final Duration WINDOW = Duration.ofSeconds(30);

        static final Duration FIRST_PAUSE = Duration.ofMillis(500);
        static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

        static final Duration SHORTEST_PUT_OFF = Duration.ofMinutes(1);
        static final Duration LONGEST_PUT_OFF = Duration.ofHours(4);
        static final Duration LONGEST_ACCOUNT_PAUSE = Duration.ofMinutes(15);

        /** RFC 5321, 4.5.4.1: four to five days. */
        static final Duration PATIENCE = Duration.ofDays(5);

        public Sending(Notice notice, Instant since, int attempts, Instant deadline) {
            this(notice, since, attempts, deadline, null);
        }

        public Sending(Notice notice, Instant since, int attempts, Instant deadline, @Nullable Instant putOffSince) {
            this(notice, since, attempts, deadline, putOffSince, false);
        }

        public static Sending first(Notice notice, Instant now) {
            return new Sending(notice, now, 0, now.plus(WINDOW));
        }

        Sending again(Instant now) {
            return new Sending(notice, since, attempts, now.plus(WINDOW), putOffSince, isAccountRefused);
        }

        Sending later(Instant now) {
            return new Sending(notice, since, attempts + 1, now.plus(pause(attempts)), putOffSince, isAccountRefused);
        }

        /**
         * Refused for the time being. As mail servers do it is tried again after as long as that has been going on: after 1, 1, 2, 4, 8, 16 and
         * 32 minutes, which most greylisting is content with, and at last every four hours.
         */
        Sending putOff(Instant now) {
            Instant first = putOffSince == null ? now : putOffSince;
            Duration pause = shorter(longer(Duration.between(first, now), SHORTEST_PUT_OFF), LONGEST_PUT_OFF);
            return new Sending(notice, since, attempts + 1, now.plus(pause), first);
        }

        /** Retries more often than {@link #putOff}, because every customer waits until the repair is noticed. */
        Sending accountRefused(Instant now) {
            Instant first = putOffSince == null ? now : putOffSince;
            Duration pause = shorter(
                    longer(Duration.between(first, now).dividedBy(10), SHORTEST_PUT_OFF), LONGEST_ACCOUNT_PAUSE);
            return new Sending(notice, since, attempts + 1, now.plus(pause), first, true);
        }

        boolean isPutOffForTooLong(Instant now) {
            return putOffSince != null && !now.isBefore(putOffSince.plus(PATIENCE));
        }

        private static Duration pause(int failures) {
            // 500 ms doubled seven times is more than a minute.
            var pause = FIRST_PAUSE.multipliedBy(1L << Math.min(failures, 7));
            return shorter(pause, LONGEST_PAUSE);
        }

        private static Duration shorter(Duration one, Duration other) {
            return one.compareTo(other) < 0 ? one : other;
        }

        private static Duration longer(Duration one, Duration other) {
            return one.compareTo(other) > 0 ? one : other;
        }
    }

    record Sent(Notice notice, Instant since) implements Notification {}

    record Failed(Notice notice, NotificationFailure reason, Instant since) implements Notification {}

    /** An email that is {@linkplain Recipient#isOutdated outdated}, or the record of a cancelled refund. */
    record Skipped(Notice notice, Instant since) implements Notification {}
}
