package dev.warren.versions.differential;

/** How a listener uses transactions. In its body, {@code call} is the {@link Services.Call} for its message. */
enum Rule {
    PLAIN("", "services.note(call);"),
    SERVICE("", "services.inTransaction(call);"),
    LISTENER("@Transactional", "services.inTransaction(call);"),
    LISTENER_SERIALIZABLE("@Transactional(isolation = Isolation.SERIALIZABLE)", "services.serializable(call);"),
    SERVICE_SERIALIZABLE("", "services.serializable(call);"),
    SERVICE_SERIALIZABLE_REMEDIED("", "services.serializable(call);"),
    CATCHES("", "try { services.refuse(call); } catch (Services.Refusal e) { services.inTransaction(call); }"),
    CATCHES_REMEDIED("", CATCHES.body),
    CATCHES_WITHOUT_ROLLBACK("", CATCHES.body.replace("refuse", "refuseWithoutRollback")),
    REJECTS("@Transactional", "services.separately(call); throw new AmqpRejectAndDontRequeueException(\"no\");"),
    ACKNOWLEDGES("", "services.note(call); throw new ImmediateAcknowledgeAmqpException(\"done\");"),
    ACKNOWLEDGES_IN_TRANSACTION("@Transactional", "services.separately(call); " + ACKNOWLEDGES.body);

    final String annotation;
    final String body;

    Rule(String annotation, String body) {
        this.annotation = annotation;
        this.body = body;
    }

    /** Returns whether a listener without queues cannot do what Spring AMQP does, and must name the remedy. */
    boolean needsRemedy() {
        return this == SERVICE_SERIALIZABLE || this == CATCHES;
    }

    boolean isRemedied() {
        return this == SERVICE_SERIALIZABLE_REMEDIED || this == CATCHES_REMEDIED;
    }
}
