package dev.warren.internal.consume;

import dev.warren.internal.events.Machine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Runs jobs at once, and scheduled ones when the test lets time pass. */
final class ManualBackground implements Background, Machine {
    private record Job(Runnable work, Instant due) {}

    private final List<Job> scheduled = new ArrayList<>();
    private Instant now = Instant.parse("2026-05-04T08:00:00Z");

    void pass(Duration time) {
        now = now.plus(time);
        var due = scheduled.stream().filter(job -> !job.due().isAfter(now)).toList();
        scheduled.removeAll(due);
        due.forEach(job -> job.work().run());
    }

    @Override
    public Clock clock() {
        return Clock.fixed(now, ZoneOffset.UTC);
    }

    @Override
    public void execute(Runnable job) {
        job.run();
    }

    @Override
    public void schedule(Runnable job, Duration delay) {
        scheduled.add(new Job(job, now.plus(delay)));
    }

    @Override
    public void close(Runnable last) {
        last.run();
    }
}
