package dev.warren.internal.saga;

import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.CommandKeys;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what one event means for the instance that has its key. An event can name two commands: its cause and, if it is
 * the final event of a saga, the command that started that saga.
 *
 * @param cause the id of the command whose handler has published the event, or null
 * @param origin null if the event was not delivered as a message
 */
record ReplyMatcher(
        Programs programs,
        StepsProgram<?> program,
        ReplyRule rule,
        SentCommands sent,
        SagaInput.Received reply,
        @Nullable UUID cause,
        @Nullable SagaOrigin origin) {

    sealed interface Match {}

    record Apply(SagaInput input) implements Match {}

    /** @param reason null if the event answers a command for which the instance does not wait */
    record Ignore(@Nullable String reason) implements Match {}

    record Reject(String reason) implements Match {}

    private static final String OTHER_COMMAND = "it answers the command of another saga, instance or iteration";

    Match match() {
        Step<?> step = program.steps().stepOf(reply.event());
        if (step == null || sent.areUnknown() || (!isShared() && !program.answersCommand(reply.event()))) {
            return new Apply(reply);
        }
        if (isShared()) {
            UUID command = answersOtherCommand() || isAnswered() ? answered() : cause;
            return command == null ? new Apply(reply) : matchShared(command);
        }
        return rule == ReplyRule.BY_COMMAND ? byCommand(step) : byKey(step);
    }

    /** Returns the unsent command that the event answers, or null if there is none or the match keeps the event. */
    @Nullable
    UUID unsentCommand(Match match) {
        if (origin == null) {
            return null;
        }
        SagaReplies sender = SagaReplies.parse(origin.causeReplies());
        boolean isOwnCause = !isOtherKey(origin.causeKey())
                && (sender == null || sender.saga().equals(program.name()));
        var unsent = new UnsentCommands(program, sent);
        for (UUID command :
                Arrays.asList(isOwnCause ? cause : null, isOtherKey(origin.answeredKey()) ? null : answered())) {
            Step<?> step = unsent.stepOf(command, type());
            if (step != null) {
                boolean keepsEarlyReplies =
                        rule != ReplyRule.BY_COMMAND && !step.flow().recurs();
                return match instanceof Apply && keepsEarlyReplies && !isConfirmation(step) ? null : command;
            }
        }
        return null;
    }

    boolean namesOwnSagaAndKey() {
        if (origin == null || !CommandKeys.hash(reply.key()).equals(origin.causeKey())) {
            return false;
        }
        SagaReplies sender = SagaReplies.parse(origin.causeReplies());
        return sender != null && sender.saga().equals(program.name());
    }

    private Match byCommand(Step<?> step) {
        List<UUID> named = Stream.concat(Stream.ofNullable(cause), Stream.ofNullable(answered()))
                .toList();
        for (UUID command : named) {
            int round = sent.roundOf(step.name(), command);
            if (isConfirmation(step) ? round > 0 : round == 0) {
                return matchCommand(step, command);
            }
        }
        if (!named.isEmpty() && named.stream().noneMatch(sent::include)) {
            return replyToOther();
        }
        if (!sent.awaitReply(program.steps(), type())) {
            return new Ignore("it does not name the command of step " + step.name());
        }
        return new Reject(("Step %s of saga %s awaits the reply to its command, but this %s does not name that command."
                        + " Publish it from the command's handler, or with reply(…) and the command's id; other clients set"
                        + " correlation_id to that id. If any event with the key is to decide the step, add"
                        + " .matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY) and redrive it. If it is unrelated, discard it")
                .formatted(step.name(), program.name(), type().getSimpleName()));
    }

    /** The final event for an instance with another or an unknown key counts as naming no command. */
    private Match byKey(Step<?> step) {
        boolean isForOtherSaga = rule == ReplyRule.BY_KEY
                && answersOtherCommand()
                && origin != null
                && CommandKeys.hash(reply.key()).equals(origin.answeredKey());
        UUID command = isAnswered() || isForOtherSaga ? answered() : cause;
        return command == null ? new Apply(reply) : matchCommand(step, command);
    }

    private Match matchCommand(Step<?> step, UUID command) {
        int round = sent.roundOf(step.name(), command);
        if (isConfirmation(step) && round > 0) {
            return new Apply(new SagaInput.CompensationSucceeded(reply.key(), step.name(), round));
        }
        return round >= 0 || sent.include(command) ? new Apply(reply) : replyToOther();
    }

    /** A participant may answer every command with the same classes, also those for which the saga does not wait. */
    private Match matchShared(UUID command) {
        SagaState<?> state = sent.state();
        String key = reply.key();
        for (Step<?> step : state == null ? List.<Step<?>>of() : program.steps().steps(state)) {
            int round = sent.roundOf(step.name(), command);
            boolean isRefusal = step.failures().containsKey(type());
            if (round == 0 && (isRefusal || type().equals(step.completedBy()))) {
                return new Apply(new SagaInput.Answered(key, step.name(), reply.event()));
            }
            if (round > 0 && isConfirmation(step)) {
                return new Apply(new SagaInput.CompensationSucceeded(key, step.name(), round));
            }
            if (round > 0 && isRefusal && state != null) {
                int attempt = state.step(step.name()).compensations();
                String reason = "refused with " + type().getSimpleName();
                return new Apply(new SagaInput.CompensationFailed(key, step.name(), round, attempt, reason, true));
            }
        }
        return sent.include(command) ? new Ignore(null) : replyToOther();
    }

    /** Only the participant knows whether an event that it has published for another key was meant as the answer. */
    private Match replyToOther() {
        if (origin == null
                || !(isOtherKey(origin.causeKey()) || isOtherKey(origin.answeredKey()))
                || !sent.awaitReply(program.steps(), type())
                || reachesSender(origin)) {
            return new Ignore(OTHER_COMMAND);
        }
        return new Reject(("An instance of saga %s has no %s yet, but this one names the command of an instance with"
                        + " another key. Store the id of each command, and answer it with reply(…)")
                .formatted(program.name(), type().getSimpleName()));
    }

    /**
     * Returns whether the instance that has sent the command gets the event too. For a saga of another service, it is
     * only known whether the command awaits this class.
     */
    private boolean reachesSender(SagaOrigin message) {
        SagaReplies sender = SagaReplies.parse(message.causeReplies());
        if (sender != null && !programs.names().contains(sender.saga())) {
            return sender.include(program.eventName(type()));
        }
        // Earlier releases do not name the sender's saga.
        return (sender == null ? programs.names().stream() : Stream.of(sender.saga()))
                .flatMap(it -> Stream.ofNullable(programs.steps(it)))
                .flatMap(it -> it.keyOfReply(reply.event()).stream())
                .map(CommandKeys::hash)
                .anyMatch(it -> isOtherKey(it) && (it.equals(message.causeKey()) || it.equals(message.answeredKey())));
    }

    /** For the final event of a saga, returns the command that started its instance, or null. */
    private @Nullable UUID answered() {
        return origin == null ? null : CommandIds.parse(origin.answers());
    }

    /** Returns whether it is a final event that answers this instance, and has no cause that takes precedence. */
    private boolean isAnswered() {
        return !sent.include(cause) && sent.include(answered());
    }

    /** Returns whether it is a final event that names none of this instance's commands. */
    private boolean answersOtherCommand() {
        return answered() != null && !sent.include(cause) && !sent.include(answered());
    }

    private boolean isOtherKey(@Nullable UUID hash) {
        return hash != null && !hash.equals(CommandKeys.hash(reply.key()));
    }

    private boolean isShared() {
        return program.steps().isShared(type());
    }

    private boolean isConfirmation(Step<?> step) {
        return type().equals(step.confirmedBy());
    }

    private Class<?> type() {
        return reply.event().getClass();
    }
}
