package dev.warren.system.check;

/** What must hold once a system is idle, whatever has failed before. */
public enum Invariant {
    I1("every accepted order exists; a request that got no response and is retried with its"
            + " idempotency key creates one order"),
    I2("every order was requested by a client; each user and idempotency key has one order, and every"
            + " response returns that order; each key of a shipment or a return takes effect once"),
    I3("every order is confirmed or cancelled, is settled, and enters each state at most once"),
    I4("every state transition is allowed by the saga table; the sequence numbers of each"
            + " aggregate start at 1 and have no gaps; an order's timeline lists each of its events"
            + " once"),
    I5("captures minus refunds equal the order total minus recorded refunds for a confirmed"
            + " order, and zero for a cancelled order"),
    I6("each order has at most one capture; the provider's ledger matches the payments"),
    I7("only unpaid orders hold credit; reserved credit equals their total, is never granted above the limit,"
            + " and is never negative"),
    I8("a capture that arrives after the cancellation is refunded within the time limit"),
    I9("no deadline fires early or late"),
    I10("all outboxes are empty; every consumer of an event has handled or parked it"),
    I11("no message takes effect twice; only published messages are handled"),
    I12("all queues are empty; only deliberately injected poison messages are parked; all bindings exist"),
    I13("every customer with an email address gets an email for each outcome of an order and each shipment,"
            + " copies of one email share a Message-ID, and no email goes to another recipient"),
    I14("a client never sees an order return to an earlier state"),
    I15("the service registry lists exactly the running instances; a paused instance is removed and"
            + " returns when it resumes"),
    I16("the numbers of connections, channels, threads and idle transactions return to their initial values"),
    I17("every cancellation states its real reason, and a customer cancels a confirmed order only within the"
            + " cancellation window and before its first shipment"),
    I18("no order is shipped or fulfilled while its payment is disputed, or has all gone back and paid units are open"),
    I19("no event or email claims a refund or a chargeback that did not happen"),
    I20("a free order has no credit check and no payment"),
    I21("shipped and cancelled units never exceed the ordered ones, nor returned units the shipped ones; the last"
            + " unit fulfills the order; events report these counts to a stock service"),
    I22("a return is worth what its units were paid, and asks for at most that; its refunds never exceed what it asks"
            + " for, and equal it while the payment has money left and is not left to an operator"),
    QUIET("the system becomes idle");

    private final String text;

    Invariant(String text) {
        this.text = text;
    }

    /** Returns the description for reports. */
    public String text() {
        return text;
    }
}
