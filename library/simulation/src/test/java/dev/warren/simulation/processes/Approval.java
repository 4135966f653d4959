package dev.warren.simulation.processes;

import static java.time.Duration.ofDays;

import dev.warren.Event;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;

/** An expense is paid if its manager approves it, and goes to an audit if there is no answer. */
public final class Approval {

    public record Expense(String id, boolean approved) {}

    @Event("expense.ask-manager.v1")
    public record AskManager(String expense) {}

    @Event("expense.remind-manager.v1")
    public record RemindManager(String expense) {}

    @Event("expense.ask-director.v1")
    public record AskDirector(String expense) {}

    @Event("expense.approved.v1")
    public record Approved(String expense) {}

    @Event("expense.rejected.v1")
    public record Rejected(String expense) {}

    @Event("expense.settled.v1")
    public record Settled(String expense, boolean approved) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Expense> APPROVAL = SagaDefinition.of("approval", Expense.class, Expense::id)
            .matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)
            .step("manager", s -> s.publish(AskManager.class, e -> new AskManager(e.id()))
                    .completesOn(Approved.class, (e, approved) -> new Expense(e.id(), true)).failsOn(Rejected.class)
                    .remind(ofDays(1), RemindManager.class, e -> new RemindManager(e.id()))
                    .remind(ofDays(3), AskDirector.class, e -> new AskDirector(e.id()))
                    .timeout(ofDays(5)).continuesOnTimeout(e -> new Expense(e.id(), false)).noCompensation())
            .onSuccess(Settled.class, e -> new Settled(e.id(), e.approved()));
    // manual:end
    // spotless:on

    private Approval() {}
}
