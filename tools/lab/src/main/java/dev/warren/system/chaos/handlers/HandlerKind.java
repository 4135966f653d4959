package dev.warren.system.chaos.handlers;

/** The handlers of the service. Each gets every message, and all but {@link #DEFAULT} are registered under their name. */
enum HandlerKind {
    DEFAULT,
    CONCURRENT,
    BATCHED,
    NON_TRANSACTIONAL,
    ORDERED;

    boolean isTransactional() {
        return this != NON_TRANSACTIONAL;
    }
}
