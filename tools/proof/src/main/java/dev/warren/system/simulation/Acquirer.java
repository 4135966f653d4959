package dev.warren.system.simulation;

import dev.warren.events.UserId;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.system.check.Books;
import java.util.List;

/** A payment provider in a simulated world. */
interface Acquirer {
    PaymentProvider client();

    /** What a user pays the next order with. */
    String method(UserId user);

    /** Whether something of it is still to happen. */
    boolean isLate();

    /** Lets some of that happen. */
    void catchUp();

    List<Books.Entry> ledger();
}
