package dev.warren.messaging.topology;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Setting;
import org.apiguardian.api.API;

@Setting.Group(name = "messaging.topology", meaning = "Who makes exchanges and queues, under `messaging.topology`.")
@API(status = INTERNAL)
public record TopologySettings(
        @Setting(
                usual = "false",
                meaning = "whether the service makes those that it needs and does not find; its broker user needs the "
                        + "right to. Otherwise an administrator imports them")
        boolean declare,

        @Setting(
                usual = "true",
                meaning =
                        "whether it then binds the journal to its events, too. Without, they cost the broker less and cannot be replayed, and one that no queue is bound to stays in the outbox. No binding is taken away")
        boolean journal) {}
