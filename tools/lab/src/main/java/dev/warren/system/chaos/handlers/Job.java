package dev.warren.system.chaos.handlers;

/** One message for one handler. */
record Job(long message, HandlerKind handler) {

    @Override
    public String toString() {
        return "message " + message + " in handler " + handler;
    }
}
