package dev.warren.system.topology;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.ShopEvents;
import dev.warren.internal.support.Participant;
import java.util.Set;

/** The answers to an approval request. Unlike the shop's other events, any added service may publish them. */
public final class ApprovalAnswers {

    public static final Set<String> TYPES =
            ShopEvents.versionsOf(ApprovalEvent.ApprovalGranted.class, ApprovalEvent.ApprovalRefused.class);

    public static final String EXCHANGE = Participant.exchangeOf(ApprovalEvent.GRANTED);

    private ApprovalAnswers() {}
}
