package dev.warren.edge.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import jakarta.inject.Singleton;
import java.util.Set;

/**
 * Renames or removes the meters of libraries that break the conventions of Prometheus. {@code system_cpu_count} looks
 * like part of a histogram, {@code process_cpu_time_ns_total} is not in seconds, and the meters of the RabbitMQ client
 * and of executors have no help text.
 */
@Singleton
final class NamesByConvention implements MeterFilter {

    private static final Set<String> LEFT_OUT = Set.of("process.cpu.time", "executor");
    private static final String OF_THE_RABBITMQ_CLIENT = "rabbitmq.";

    @Override
    public Meter.Id map(Meter.Id id) {
        return id.getName().equals("system.cpu.count") ? id.withName("system.cpus") : id;
    }

    @Override
    public MeterFilterReply accept(Meter.Id id) {
        return LEFT_OUT.contains(id.getName()) || id.getName().startsWith(OF_THE_RABBITMQ_CLIENT)
                ? MeterFilterReply.DENY
                : MeterFilterReply.NEUTRAL;
    }
}
