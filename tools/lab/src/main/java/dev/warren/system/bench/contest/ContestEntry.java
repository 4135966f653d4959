package dev.warren.system.bench.contest;

import dev.warren.local.errors.LocalException;
import java.util.List;

/**
 * A contestant's program.
 *
 * @param module its module in {@code tools/contest}
 */
record ContestEntry(String name, String module, String mainClass) {

    /** The consuming contestant to which the others are compared. */
    static final String BASELINE = "spring-amqp";

    private static final List<ContestEntry> PUBLISHING = List.of(
            new ContestEntry("by-hand", "by-hand", "ByHand"),
            new ContestEntry("warren", "warren", "WithWarren"),
            new ContestEntry("warren-starter", "warren-spring-boot", "WithWarrenStarter"),
            new ContestEntry("warren-polling", "warren", "WithWarren"),
            new ContestEntry("warren-no-journal", "warren", "WithWarren"),
            new ContestEntry("warren-full-outbox", "warren", "WithWarren"),
            new ContestEntry("spring-modulith", "spring-modulith", "WithSpringModulith"),
            new ContestEntry("namastack", "namastack", "WithNamastack"),
            new ContestEntry("transaction-outbox", "transaction-outbox", "WithTransactionOutbox"));

    static final List<ContestEntry> CONSUMING = List.of(
            new ContestEntry(BASELINE, "spring-amqp", "SpringAmqpConsumer"),
            new ContestEntry("warren", "warren", "WarrenConsumer"),
            new ContestEntry("warren-starter", "warren-spring-boot", "WarrenStarterConsumer"));

    /** @throws LocalException {@code BAD_OPTION} if there is no such publishing contestant */
    static ContestEntry publishing(String name) {
        return PUBLISHING.stream()
                .filter(it -> it.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new LocalException(
                        "BAD_OPTION",
                        "--contestants contains \"%s\"; choose from %s"
                                .formatted(
                                        name,
                                        PUBLISHING.stream()
                                                .map(ContestEntry::name)
                                                .toList())));
    }
}
