package dev.warren.internal.spi;

import dev.warren.messaging.requests.Requests;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The request client and the console's operations, which start on their first use. Thread-safe. */
public final class OnDemandParts {
    private final Supplier<Requests> startRequests;
    private final Supplier<Operations> startOperations;
    private @Nullable Requests requests;
    private @Nullable Operations operations;
    private boolean isClosed;

    public OnDemandParts(Supplier<Requests> startRequests, Supplier<Operations> startOperations) {
        this.startRequests = startRequests;
        this.startOperations = startOperations;
    }

    public synchronized Requests requests() {
        if (requests == null) {
            requests = startRequests.get();
        }
        return requests;
    }

    public synchronized Operations operations() {
        if (operations == null) {
            operations = startOperations.get();
            if (isClosed) {
                operations.close();
            }
        }
        return operations;
    }

    /** The engine stops the request client. */
    public synchronized void close() {
        isClosed = true;
        if (operations != null) {
            operations.close();
        }
    }
}
