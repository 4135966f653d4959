package dev.warren.system.check;

import static dev.warren.system.check.Checker.Scope.CREDIT;
import static dev.warren.system.check.Checker.Scope.MESSAGE;
import static dev.warren.system.check.Checker.Scope.ORDER;
import static dev.warren.system.check.Checker.Scope.SYSTEM;
import static dev.warren.system.check.Checker.Scope.USER;

import dev.warren.system.check.Credits.Grants;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Checks every invariant against the evidence, without any code of the services. Pure and thread-safe. It takes seconds
 * for a hundred thousand orders, and a few kilobytes for each.
 */
public final class Checker {

    /**
     * One part of an invariant.
     *
     * @param needs a part of the evidence that may be absent
     */
    private record Rule(Invariant invariant, Set<Scope> scopes, Need needs, BiConsumer<Facts, Findings> check) {}

    private record Need(String what, Function<Evidence, Optional<?>> part) {}

    private static final Need NOTHING_MORE = new Need("no additional data", Optional::of);
    private static final Need EVENTS = new Need(
            "events that the journal no longer stores",
            evidence -> evidence.traffic() == Traffic.FORGOTTEN ? Optional.empty() : Optional.of(evidence.traffic()));
    private static final Need CALLS = new Need("a record of the clients' requests", Evidence::calls);
    private static final Need BROKER = new Need("the broker's queues and bindings", Evidence::broker);
    private static final Need EMAILS = new Need("the emails that the mail server received", Evidence::receivedEmails);
    private static final Need INSTANCES =
            new Need("the running instances and their service registry entries", Evidence::instances);
    private static final Need RESOURCES =
            new Need("resource counts from before and after the run", Evidence::resources);

    private static final List<Rule> RULES = List.of(
            new Rule(Invariant.I1, Set.of(SYSTEM), CALLS, Clients::responsesMatch),
            new Rule(Invariant.I2, Set.of(SYSTEM), NOTHING_MORE, Clients::oneOrderPerKey),
            new Rule(Invariant.I2, Set.of(SYSTEM), CALLS, Clients::requestedByClients),
            new Rule(Invariant.I2, Set.of(SYSTEM), CALLS, Clients::oneAmendmentPerKey),
            new Rule(Invariant.I3, Set.of(ORDER), NOTHING_MORE, Sagas::settled),
            new Rule(Invariant.I3, Set.of(ORDER), EVENTS, Sagas::end),
            new Rule(Invariant.I3, Set.of(ORDER), EVENTS, Approvals::stored),
            new Rule(Invariant.I4, Set.of(ORDER, USER), EVENTS, Sagas::steps),
            new Rule(Invariant.I4, Set.of(ORDER), EVENTS, Sagas::sequencesOfOrders),
            new Rule(Invariant.I4, Set.of(ORDER), EVENTS, Timelines::complete),
            new Rule(Invariant.I4, Set.of(USER), EVENTS, Sagas::sequencesOfUsers),
            new Rule(Invariant.I5, Set.of(ORDER), NOTHING_MORE, Money::held),
            new Rule(Invariant.I6, Set.of(ORDER), NOTHING_MORE, Money::ledger),
            new Rule(Invariant.I7, Set.of(USER), NOTHING_MORE, Credits::spent),
            new Rule(Invariant.I7, Set.of(ORDER), NOTHING_MORE, Credits::reserved),
            new Rule(Invariant.I7, Set.of(CREDIT), EVENTS, Credits::granted),
            new Rule(Invariant.I8, Set.of(ORDER), EVENTS, Money::lateCaptures),
            new Rule(Invariant.I9, Set.of(ORDER), EVENTS, Deadlines::kept),
            new Rule(Invariant.I10, Set.of(SYSTEM), NOTHING_MORE, Deliveries::published),
            new Rule(Invariant.I10, Set.of(MESSAGE), EVENTS, Deliveries::complete),
            new Rule(Invariant.I11, Set.of(ORDER, USER), EVENTS, Deliveries::once),
            new Rule(Invariant.I11, Set.of(ORDER), NOTHING_MORE, Deliveries::notifiedOnce),
            new Rule(Invariant.I11, Set.of(MESSAGE), EVENTS, Deliveries::onlyPublishedHandled),
            new Rule(Invariant.I12, Set.of(SYSTEM), NOTHING_MORE, Deliveries::parkedIsPoison),
            new Rule(Invariant.I12, Set.of(SYSTEM), BROKER, Deliveries::brokerIsIdle),
            new Rule(Invariant.I13, Set.of(ORDER), NOTHING_MORE, Mails::outcomesNotified),
            new Rule(Invariant.I13, Set.of(ORDER), EVENTS, Mails::refundsNotified),
            new Rule(Invariant.I13, Set.of(ORDER), EVENTS, Mails::oneForEachShipment),
            new Rule(Invariant.I13, Set.of(SYSTEM), EMAILS, Mails::arrived),
            new Rule(Invariant.I14, Set.of(SYSTEM), CALLS, Clients::neverBackwards),
            new Rule(Invariant.I15, Set.of(SYSTEM), INSTANCES, Processes::registry),
            new Rule(Invariant.I16, Set.of(SYSTEM), RESOURCES, Processes::resources),
            new Rule(Invariant.I17, Set.of(ORDER), EVENTS, Cancellations::truthful),
            // No event shows that an operator shipped despite a hold, and a recorded client never does.
            new Rule(Invariant.I18, Set.of(ORDER), CALLS, Fulfillments::paidFor),
            new Rule(Invariant.I19, Set.of(ORDER), EVENTS, RefundClaims::ofEvents),
            new Rule(Invariant.I19, Set.of(ORDER), EVENTS, RefundClaims::ofEmails),
            new Rule(Invariant.I20, Set.of(ORDER), NOTHING_MORE, FreeOrders::withoutMoney),
            new Rule(Invariant.I21, Set.of(ORDER), EVENTS, UnitCounts::addUp),
            new Rule(Invariant.I22, Set.of(ORDER), EVENTS, ReturnRefunds::exact));

    private Checker() {}

    /** Returns all violations, grouped by invariant. */
    public static List<Violation> check(Evidence evidence) {
        return check(evidence, EnumSet.allOf(Scope.class));
    }

    /** Applies only the rules of these scopes. The evidence must have all rows that those need. */
    public static List<Violation> check(Evidence evidence, Set<Scope> scopes) {
        var facts = new Facts(evidence);
        var violations = new ArrayList<Violation>();
        for (Rule rule : RULES) {
            if (!Collections.disjoint(scopes, rule.scopes())
                    && rule.needs().part().apply(evidence).isPresent()) {
                var found = new Findings(rule.invariant());
                rule.check().accept(facts, found);
                violations.addAll(found.all());
            }
        }
        return violations;
    }

    /**
     * Checks that a user's credit never exceeded the limit. Only the events within the clock tolerance stay in memory.
     *
     * @param events about the user's credit, its limit and the confirmations of the user's orders, in the order of
     *     their times
     */
    public static List<Violation> credit(UUID user, Iterator<Event> events, Limits limits) {
        var found = new Findings(Invariant.I7);
        new Grants(user, limits.clocks(), found).judge(events);
        return found.all();
    }

    /** Returns the invariants that cannot be checked completely, each with the evidence that is missing. */
    public static Map<Invariant, String> unknown(Evidence evidence) {
        var unknown = new EnumMap<Invariant, String>(Invariant.class);
        for (Rule rule : RULES) {
            if (rule.needs().part().apply(evidence).isEmpty()) {
                unknown.put(rule.invariant(), rule.needs().what());
            }
        }
        return unknown;
    }

    /**
     * The rows that a rule must see together. A system that is too large for the memory is checked in partitions, each
     * with all rows of some orders, users or messages. A partition serves only the rules of its scope.
     */
    public enum Scope {
        /** All rows of an order, and the recipient of its emails. */
        ORDER,
        /** A user's account and events, and all their reservations as one. */
        USER,
        /** All the credit that was ever granted to a user. */
        CREDIT,
        /** An event, and the services that have handled it. */
        MESSAGE,
        /** The rows that exist only once, or in small numbers. */
        SYSTEM
    }
}
