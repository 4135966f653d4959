package dev.warren.system.bench;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.Measurement.DataSize;
import dev.warren.system.bench.Measurement.Run;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.bench.runner.Runner;
import dev.warren.system.load.Customers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Places orders in a running shop and measures them. The orders stay in the shop. */
final class ShopUnderLoad {
    private final Subject subject;
    private final Plan plan;
    private final ProgressBars progress;
    private final String label;
    private final Driver driver;

    /**
     * Registers the users that orders are placed for, and in the live setting also the articles.
     *
     * @param label precedes the name of each progress bar
     */
    ShopUnderLoad(Subject subject, Plan plan, ProgressBars progress, String label) throws IOException {
        this.subject = subject;
        this.plan = plan;
        this.progress = progress;
        this.label = label;
        if (subject.shop().isPresent()) {
            subject.shop().get().offer(OrderRequest.SKUS, OrderRequest.PRICE);
        }
        this.driver = new Driver(subject, plan.connections(), Customers.register(subject.users(), plan.users(), 0));
    }

    /** Warms the shop up, and measures the plan's runs. Blocks for minutes. */
    Measurement measure() throws Exception {
        var at = Instant.now();
        var machine = Machine.facts(subject);
        warmUp();
        List<Run> runs = new Runner<ShopUnderLoad, Run>(List.of(this), plan.runs()).measure("run", ShopUnderLoad::run);
        String clock = Completion.clock(subject);
        return new Measurement(at, machine, plan, clock, subject.setting(), runs, List.of(), List.of());
    }

    void warmUp() throws InterruptedException {
        place(Load.closed("warming up", plan.warmUp()));
    }

    private Run run() throws IOException, InterruptedException {
        double before = brokerLimit();
        Work earlier = Work.of(subject);
        LoadResult closed = place(Load.closed(Load.CLOSED, plan.orders()));
        awaitBrokerMetrics();
        Work work = Work.of(subject).since(earlier);
        if (work.messages() < plan.orders()) {
            throw new LocalException(
                    "NO_BROKER_FIGURES",
                    String.format(
                            Locale.ROOT,
                            "%s orders were placed, but the broker counted only %.0f messages. Enable metrics"
                                    + " collection in its management plugin",
                            plan.orders(),
                            work.messages()));
        }
        // The speed of the machine may have changed during the closed loop.
        double limit = (before + brokerLimit()) / 2;
        var open = new ArrayList<LoadResult>();
        for (int rate : plan.rates()) {
            open.add(place(Load.open(rate, plan.duration())));
        }
        return new Run(closed, work, limit, open, DataSize.of(subject));
    }

    /** Blocks until every order has ended and all that follows is done. */
    LoadResult place(Load load) throws InterruptedException {
        progress.begin(label + load.name(), load.orders());
        var completion = new Completion(subject);
        var before = CpuTime.of(subject.pids());
        Driver.Placed placed = driver.place(load, progress::done);
        completion.await(load.orders());
        var cpu = CpuTime.of(subject.pids()).millisPerUnitSince(before, load.orders());
        return LoadResult.of(load, placed, completion.confirmed(placed), cpu);
    }

    private double brokerLimit() throws IOException, InterruptedException {
        progress.begin(label + "PerfTest", (int) plan.perfTestDuration().toSeconds());
        return new PerfTest(subject, plan.perfTestDuration()).run(progress::done);
    }

    /** Waits until the broker's metrics are newer than the last order. */
    private void awaitBrokerMetrics() {
        progress.begin(label + "waiting for broker metrics", 1);
        long newEnough = System.nanoTime() + subject.metricsAge().toNanos();
        Await.until(subject.metricsAge().plus(Duration.ofSeconds(1)), () -> System.nanoTime() >= newEnough);
    }
}
