package dev.warren.system.chaos;

import dev.warren.local.Await;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.system.chaos.Outcome.Done;
import dev.warren.system.chaos.Outcome.Sampler;
import dev.warren.system.chaos.Schedule.Plan;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.check.Checker;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Usage;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Customers.Wish;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.simulation.Situation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ProgressBar;

/** One run: places orders while it injects faults, waits until the shop is idle, and checks its consistency. */
final class ChaosRun {

    /** How the services are configured: what takes a minute in production takes seconds, so that it happens at all. */
    static final Map<String, String> ENVIRONMENT =
            Map.of("RABBITMQ_REQUESTED_HEARTBEAT", "4", "MESSAGING_BINDINGS_INTERVAL", "2s");

    /** Most have credit for everything that they want, some soon have none left. */
    private static final int RICH = 30;

    private static final int POOR = 3;
    private static final int WITHOUT_LIMIT = 5;
    private static final int GUESTS_DIE_EVERY = 4;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TRY_AGAIN = Duration.ofSeconds(90);
    private static final Duration MEASURED_FOR = Duration.ofSeconds(12);
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    /** The longest deadline of an order, and a minute. */
    private static final Duration REST = Duration.ofMinutes(6);

    /** What notification-service may have handed to the mail server and not recorded when it, or its database, dies. */
    private static final int MAILS_AT_A_TIME = 8;

    private final Plan plan;
    private final Rig rig;
    private final RunFolder folder;
    private final ProgressBar progress;
    private final Faults faults;
    private final ShopRefunds refunds;
    private final List<Done> done = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private Map<Situation, Long> situations = Map.of();
    private int held;
    private ExportCheck export = ExportCheck.NONE;

    /** @param rig whose services run, with no orders yet */
    ChaosRun(Plan plan, Rig rig, RunFolder folder, ProgressBar progress) {
        this.plan = plan;
        this.rig = rig;
        this.folder = folder;
        this.progress = progress;
        this.faults = new Faults(rig, plan.seed());
        this.refunds = new ShopRefunds(rig.stripe(), rig.edge("payment-service").within(Duration.ofSeconds(2)));
    }

    /** Blocks until the consistency check has finished. */
    Outcome run() throws IOException, InterruptedException {
        try (var history = ClientHistory.create(folder.history());
                var banks = Executors.newSingleThreadScheduledExecutor();
                var staff = Executors.newScheduledThreadPool(2)) {
            banks.scheduleWithFixedDelay(this::decide, 0, 7, TimeUnit.SECONDS);
            var users = register();
            var customers = new Customers(
                    rig.edge("order-service").within(REQUEST_TIMEOUT),
                    history,
                    users,
                    n -> wish(n, users),
                    Duration.ZERO);
            var warehouse = new Warehouse(
                    rig.edge("order-service").within(REQUEST_TIMEOUT),
                    rig.edge("payment-service").within(REQUEST_TIMEOUT),
                    history,
                    users.getFirst());
            var baseline = plan.warmUp() == 0 ? Optional.<Usage>empty() : Optional.of(baseline(customers, warehouse));
            staff.scheduleWithFixedDelay(refunds::act, 0, 1, TimeUnit.SECONDS);
            staff.scheduleWithFixedDelay(warehouse::act, 0, 1, TimeUnit.SECONDS);
            List<Sampler.Sample> samples = runFaults(customers);
            warehouse.finish();
            held = warehouse.held();
            progress.setExtraMessage("waiting until everything has settled");
            rig.awaitReady();
            customers.retryUnknown(TRY_AGAIN);
            progress.stepTo(customers.accepted());
            if (rig.paysWithStripe()) {
                // A system is quiet despite an open dispute, which must not be decided during the check.
                new Quiescence(rig.live(), plan.calm()).await(REST).forEach(this::add);
                decide();
            }
            if (!refunds.finish(REST)) {
                violations.add("The webhooks of the fake Stripe server were not all accepted within " + REST);
            }
            List<Ledger.Entry> ledger = List.of();
            for (int time = 1; time <= 2; time++) {
                progress.setExtraMessage("checking consistency, %s of 2".formatted(time));
                customers.readAgain();
                ledger = check(baseline).books().ledger();
            }
            // This comes last, so that the threads of the export do not count as a leak.
            export = ExportCheck.of(rig.edge("order-service").text(ExportCheck.ALL_TIME), ledger);
            violations.addAll(export.differences());
            return new Outcome(plan, done, samples, customers.accepted(), violations);
        }
    }

    ShopRefunds refunds() {
        return refunds;
    }

    ExportCheck export() {
        return export;
    }

    /** Returns how many orders were in each situation. */
    Map<Situation, Long> situations() {
        return situations;
    }

    /** Returns how many fulfillments were refused because of a refund or a dispute. */
    int held() {
        return held;
    }

    private List<String> register() throws IOException {
        var edge = rig.edge("user-service");
        var users = new ArrayList<>(Customers.register(edge, RICH, POOR));
        for (int i = 0; i < WITHOUT_LIMIT; i++) {
            var user = Map.of("name", "Customer without a limit", "email", "unlimited" + i + "@example.com");
            users.add(edge.post("/users", user).expect(201).get("id").asText());
        }
        return users;
    }

    /** At Stripe one in five waits for its customer or its bank, and one in ten is disputed, half of them cancelled. */
    private Wish wish(int n, List<String> users) {
        Wish usual = Wish.of(plan.seed(), n, users.size());
        if (rig.paysWithStripe() && n % 10 == 1) {
            return new Wish(usual.user(), usual.cart(), "pm_card_createDispute", n % 20 == 1 ? 2_000 : -1);
        }
        return rig.paysWithStripe() && n % 5 == 0
                ? new Wish(
                        usual.user(),
                        usual.cart(),
                        n % 2 == 0 ? "pm_card_threeDSecure2Required" : StripeBooks.debit(users.get(usual.user())),
                        usual.cancelAfterMillis())
                : usual;
    }

    /** Approves two of three pending payments, some of them too late. */
    private void decide() {
        var books = rig.stripe().books();
        books.undecided().stream()
                .map(it -> it.get("id").asText())
                .forEach(id -> books.decide(id, id.hashCode() % 3 != 0));
    }

    /** What the services hold at rest, once everything was used. */
    private Usage baseline(Customers customers, Warehouse warehouse) throws IOException {
        progress.setExtraMessage("warming up");
        shop(customers, 0, plan.warmUp(), WARM_UP);
        // These requests make the services open their channels for replies.
        if (!Await.until(REST, this::listsOrdersToShip)) {
            violations.add("No order of the warm-up was ready to ship within " + REST);
        }
        warehouse.act();
        rig.edge("payment-service").text(ExportCheck.ALL_TIME);
        var system = rig.live();
        new Quiescence(system, plan.calm()).await(REST).forEach(this::add);
        return Usage.of(system);
    }

    /** The list has an order only if payment-service has replied about its holds. */
    private boolean listsOrdersToShip() {
        try {
            return rig.edge("order-service")
                    .get("/orders?status=CONFIRMED&fulfilled=false")
                    .body()
                    .path("items")
                    .has(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void shop(Customers customers, int from, int to, Duration over) {
        customers.shop(from, n -> n < to, over.dividedBy(to - from), Integer.MAX_VALUE);
    }

    private List<Sampler.Sample> runFaults(Customers customers) throws InterruptedException {
        try (var sampler = new Sampler(rig.database(), customers::accepted, progress::stepTo)) {
            var shopping = CompletableFuture.runAsync(
                    () -> shop(customers, plan.warmUp(), plan.orders(), plan.lasts()), Thread::startVirtualThread);
            for (Planned planned : plan.schedule()) {
                Thread.sleep(Math.max(
                        stillMeasured(sampler),
                        planned.at().toMillis() - sampler.now().toMillis()));
                progress.setExtraMessage(planned.kind() + " " + planned.target());
                done.add(inflict(planned, faults.of(planned), sampler));
            }
            progress.setExtraMessage("no more faults");
            shopping.join();
            return sampler.samples();
        }
    }

    /** Milliseconds for which nothing may begin, though the schedule is late: the last recovery has a promise and is measured. */
    private long stillMeasured(Sampler sampler) {
        if (done.isEmpty() || !Kind.MEASURED.contains(done.getLast().planned().kind())) {
            return 0;
        }
        Duration until = done.getLast().reverted().plus(MEASURED_FOR);
        return Math.max(0, until.minus(sampler.now()).toMillis());
    }

    private Done inflict(Planned planned, Fault fault, Sampler sampler) throws InterruptedException {
        Duration begun = sampler.now();
        if (planned.number() % GUESTS_DIE_EVERY == 0) {
            rig.guests().forEach(ServiceProcess::kill);
        }
        attempt(planned, fault.inject());
        Thread.sleep(planned.lasts());
        attempt(planned, fault.heal());
        // As an orchestrator would, also those that give up without broker or database.
        rig.guests().stream().filter(guest -> !guest.isAlive()).forEach(ServiceProcess::launch);
        return new Done(planned, begun, sampler.now());
    }

    private void attempt(Planned planned, Fault.Step step) throws InterruptedException {
        try {
            step.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            violations.add("Fault %s (%s on %s) could not be injected or reverted: %s"
                    .formatted(planned.number(), planned.kind(), planned.target(), e));
        }
    }

    private Evidence check(Optional<Usage> baseline) throws IOException {
        var system = rig.live();
        new Quiescence(system, plan.calm()).await(REST).forEach(this::add);
        var interference = faults.interference(unrecordedMails());
        var evidence = new Collector(system, limits(), interference)
                .collect(Optional.of(ClientHistory.read(folder.history())), baseline);
        folder.write(evidence);
        situations = Situation.count(evidence.traffic().events());
        Checker.check(evidence).forEach(this::add);
        return evidence;
    }

    private Limits limits() {
        var outages = done.stream().map(Done::took).reduce(Duration.ZERO, Duration::plus);
        var limits = Limits.DEFAULT.ofOneRelease(Duration.ZERO).withOutages(outages);
        boolean clocksWereOff =
                done.stream().anyMatch(fault -> fault.planned().kind().isClock());
        return clocksWereOff ? limits.withClocks(limits.clocks().plus(Faults.CLOCK_OFFSET)) : limits;
    }

    private void add(Violation violation) {
        if (!violations.contains(violation.toString())) {
            violations.add(violation.toString());
        }
    }

    private int unrecordedMails() {
        return MAILS_AT_A_TIME
                * (int) done.stream()
                        .filter(fault -> fault.planned().mayRepeatMails())
                        .count();
    }
}
