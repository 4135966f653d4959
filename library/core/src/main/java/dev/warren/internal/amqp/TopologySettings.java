package dev.warren.internal.amqp;

import dev.warren.internal.support.Setting;

@Setting.Group(
        name = "messaging.topology",
        meaning = "How exchanges and queues are created, under `messaging.topology`.")
public record TopologySettings(
        @Setting(
                usual = "false",
                meaning = "Whether the service declares its missing exchanges and queues,"
                        + " which requires the configure permission for its broker user."
                        + " If false, an administrator must import them")
        boolean declare,

        @Setting(
                usual = "true",
                meaning = "Whether the journal keeps the service's events. If false, the service neither"
                        + " declares nor needs the stream unless it reads past events. Its events cannot be"
                        + " replayed, and an event with no bound queue stays in the outbox."
                        + " Existing bindings are never removed")
        boolean journal) {}
