package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import java.util.List;

/**
 * A publishing contestant.
 *
 * @param module its module in {@code tools/contest}
 */
record ContestEntry(String name, String module, String mainClass) {

    private static final List<ContestEntry> ALL = List.of(
            new ContestEntry("by-hand", "by-hand", "ByHand"),
            new ContestEntry("warren", "warren", "WithWarren"),
            new ContestEntry("warren-starter", "warren-spring-boot", "WithWarrenStarter"),
            new ContestEntry("warren-polling", "warren", "WithWarren"),
            new ContestEntry("warren-no-journal", "warren", "WithWarren"),
            new ContestEntry("warren-full-outbox", "warren", "WithWarren"),
            new ContestEntry("spring-modulith", "spring-modulith", "WithSpringModulith"),
            new ContestEntry("namastack", "namastack", "WithNamastack"),
            new ContestEntry("transaction-outbox", "transaction-outbox", "WithTransactionOutbox"));

    /** @throws LocalException {@code BAD_OPTION} if there is no such contestant */
    static ContestEntry named(String name) {
        return ALL.stream()
                .filter(it -> it.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new LocalException(
                        "BAD_OPTION",
                        "--contestants contains \"%s\"; choose from %s"
                                .formatted(
                                        name,
                                        ALL.stream().map(ContestEntry::name).toList())));
    }
}
