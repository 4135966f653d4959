package dev.warren.system.people;

import static dev.warren.system.people.Rule.KEY_MAKES_A_REPEAT;
import static dev.warren.system.people.Rule.VERSION_IS_OBEYED;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a person has decided after a reading. It can be sent later, and more than once. */
final class Request {

    /** @param refusal null for a 202 */
    record Reply(@Nullable String refusal, boolean hasEffect) {
        static final Reply ACCEPTED = new Reply(null, true);
        static final Reply UNCHANGED = new Reply(null, false);

        static Reply refused(String reason) {
            return new Reply(reason, false);
        }

        boolean isAccepted() {
            return refusal == null;
        }
    }

    /** The idempotency key and the version that a request sends. */
    record Guard(@Nullable String key, @Nullable Long version) {
        static final Guard NONE = new Guard(null, null);

        @Override
        public String toString() {
            return (key == null ? "" : ", key " + key) + (version == null ? "" : ", version " + version);
        }
    }

    private final String text;
    private final Supplier<Reply> call;
    private final Runnable consequence;
    private LongSupplier currentVersion = () -> 0;
    private Guard guard = Guard.NONE;
    private boolean wasAccepted;

    /** @param consequence what the person does, or takes as agreed, after a 202 */
    Request(String text, Supplier<Reply> call, Runnable consequence) {
        this.text = text;
        this.call = call;
        this.consequence = consequence;
    }

    /** States the key and the version that the call sends, so that their rules are checked. */
    Request with(Guard guard, LongSupplier currentVersion) {
        this.guard = guard;
        this.currentVersion = currentVersion;
        return this;
    }

    /** Returns whether the request was accepted. */
    boolean send(Consumer<String> log) {
        long before = currentVersion.getAsLong();
        Reply reply = call.get();
        log.accept(this + (reply.isAccepted() ? ": accepted" : ": refused, " + reply.refusal()));
        if (wasAccepted && guard.key() != null) {
            KEY_MAKES_A_REPEAT.require(reply.isAccepted(), "the repeat of an accepted request was refused");
            KEY_MAKES_A_REPEAT.require(!reply.hasEffect(), "the repeat of an accepted request had an effect");
        } else if (reply.isAccepted()) {
            VERSION_IS_OBEYED.require(
                    guard.version() == null || guard.version() == before || !reply.hasEffect(),
                    "the version was %s",
                    before);
            wasAccepted = true;
            consequence.run();
        }
        return reply.isAccepted();
    }

    @Override
    public String toString() {
        return text + guard;
    }
}
