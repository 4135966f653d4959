package dev.warren.system.chaos;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.local.Await;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.system.chaos.Plan.Load;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.chaos.runner.Fault;
import dev.warren.system.chaos.runner.FaultRunner.Applied;
import dev.warren.system.chaos.runner.FaultRunner.Result;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.chaos.runner.Workload;
import dev.warren.system.check.Checker;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Limits;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Usage;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Customers.Wish;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.simulation.Situation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An isolated shop with customers and staff. It is checked twice, and its sales export once. */
final class ShopWorkload implements Workload<Planned>, AutoCloseable {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModules(new JavaTimeModule(), new Jdk8Module())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    private static final int USERS_WITH_AMPLE_CREDIT = 30;
    private static final int USERS_WITH_LITTLE_CREDIT = 3;
    private static final int USERS_WITHOUT_LIMIT = 5;
    private static final int ADDED_SERVICES_DIE_EVERY = 4;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LAST_RESPONSE = Duration.ofMinutes(3);
    private static final Duration LAST_RETRIES = Duration.ofSeconds(90);
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    /** After a fault with a recovery target, the next one waits this long, even if the schedule is late. */
    private static final Duration MEASURED_FOR = Duration.ofSeconds(12);

    /** The longest deadline of an order, plus a minute. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(6);

    private final Plan plan;
    private final Load load;
    private final Rig rig;
    private final RunFolder folder;
    private final Faults faults;
    private final Path historyFile;
    private final ClientHistory history;
    private final List<String> users = new ArrayList<>();
    private final Customers customers;
    private final Warehouse warehouse;
    private final ShopRefunds refunds;
    private final Sampler sampler;
    private final ScheduledExecutorService staff = Executors.newScheduledThreadPool(3);
    private final Set<String> violations = new LinkedHashSet<>();
    private CompletableFuture<Void> shopping = new CompletableFuture<>();
    private volatile boolean areFaultsOver;
    private volatile Duration measuredUntil = Duration.ZERO;
    private Optional<Usage> baseline = Optional.empty();
    private Map<Situation, Long> situations = Map.of();
    private ExportCheck export = ExportCheck.NONE;

    /** @param rig has the plan's environment, and its services do not run yet */
    ShopWorkload(Plan plan, Rig rig, RunFolder folder) throws IOException {
        this.plan = plan;
        this.rig = rig;
        this.folder = folder;
        load = plan.load();
        faults = new Faults(rig, plan);
        historyFile = folder.path().resolve("history.jsonl");
        history = ClientHistory.create(historyFile);
        Edge orders = rig.edge("order-service").within(REQUEST_TIMEOUT);
        Edge payments = rig.edge("payment-service");
        customers = new Customers(orders, history, users, this::wish, load.retryFor());
        warehouse = new Warehouse(orders, payments.within(REQUEST_TIMEOUT), history, users);
        refunds = new ShopRefunds(rig.stripe(), payments.within(Duration.ofSeconds(2)));
        sampler = new Sampler(rig.database(), customers::accepted);
    }

    @Override
    public void start() throws IOException {
        rig.start();
        registerUsers();
        staff.scheduleWithFixedDelay(this::decidePendingPayments, 0, 7, TimeUnit.SECONDS);
        if (load.warmUp() > 0) {
            warmUp();
        }
        if (load.hasStaff()) {
            staff.scheduleWithFixedDelay(refunds::act, 0, 1, TimeUnit.SECONDS);
            staff.scheduleWithFixedDelay(warehouse::act, 0, 1, TimeUnit.SECONDS);
        }
        shopping = CompletableFuture.runAsync(
                () -> customers.shop(load.warmUp(), this::hasCustomer, load.interval(), load.maxCustomers()),
                Thread::startVirtualThread);
        // This comes last, so that the samples and the faults count their times from the same moment.
        sampler.start();
    }

    private void registerUsers() throws IOException {
        Edge edge = rig.edge("user-service");
        users.addAll(Customers.register(edge, USERS_WITH_AMPLE_CREDIT, USERS_WITH_LITTLE_CREDIT));
        for (int i = 0; i < USERS_WITHOUT_LIMIT; i++) {
            var user = Map.of("name", "Customer without a limit", "email", "unlimited" + i + "@example.com");
            users.add(edge.post("/users", user).expect(201).get("id").asText());
        }
    }

    private boolean hasCustomer(int n) {
        return load.orders() == Load.UNTIL_LAST_FAULT ? !areFaultsOver : n < load.orders();
    }

    /** At Stripe, one in five waits for its customer or its bank. One in ten is disputed, and half of those cancelled. */
    private Wish wish(int n) {
        Wish usual = Wish.of(plan.seed(), n, users.size());
        if (!rig.paysWithStripe() || !load.hasStaff()) {
            return usual;
        }
        if (n % 10 == 1) {
            return new Wish(usual.user(), usual.cart(), "pm_card_createDispute", n % 20 == 1 ? 2_000 : -1);
        }
        String pending = n % 2 == 0 ? "pm_card_threeDSecure2Required" : StripeBooks.debit(users.get(usual.user()));
        return n % 5 == 0 ? new Wish(usual.user(), usual.cart(), pending, usual.cancelAfterMillis()) : usual;
    }

    /** Approves two of three pending payments, some of them too late. */
    private void decidePendingPayments() {
        var stripe = rig.stripe().books();
        stripe.undecided().stream()
                .map(it -> it.get("id").asText())
                .forEach(id -> stripe.decide(id, id.hashCode() % 3 != 0));
    }

    /** Uses every feature once, and then measures the resources that the idle services hold. */
    private void warmUp() throws IOException {
        customers.shop(0, n -> n < load.warmUp(), WARM_UP.dividedBy(load.warmUp()), Integer.MAX_VALUE);
        // These requests make the services open their channels for replies.
        if (!Await.until(IDLE_TIMEOUT, this::listsOrdersToShip)) {
            violations.add("No order of the warm-up was ready to ship within " + IDLE_TIMEOUT);
        }
        warehouse.act();
        rig.edge("payment-service").text(ExportCheck.ALL_TIME);
        awaitQuiescence();
        baseline = Optional.of(Usage.of(rig.live()));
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

    @Override
    public Fault awaitDue(Planned planned) throws InterruptedException {
        Thread.sleep(planned.at().minus(sampler.now()));
        Thread.sleep(measuredUntil.minus(sampler.now()));
        Fault fault = faults.of(planned);
        return new Fault(
                () -> {
                    if (planned.number() % ADDED_SERVICES_DIE_EVERY == 0) {
                        rig.guests().forEach(ServiceProcess::kill);
                    }
                    fault.inject().run();
                    Thread.sleep(planned.lasts());
                },
                () -> {
                    fault.revert().run();
                    // Like an orchestrator, this also restarts those that exit without their broker or database.
                    rig.guests().stream().filter(guest -> !guest.isAlive()).forEach(ServiceProcess::launch);
                    if (Kind.MEASURED.contains(planned.kind())) {
                        measuredUntil = sampler.now().plus(MEASURED_FOR);
                    }
                });
    }

    @Override
    public void awaitIdle() {
        areFaultsOver = true;
        Duration timeout = load.interval().multipliedBy(load.orders()).plus(LAST_RESPONSE);
        if (Await.until(timeout, shopping::isDone)) {
            shopping.join();
        } else {
            violations.add("Some simulated customers received no response within " + LAST_RESPONSE);
        }
        sampler.close();
        warehouse.finish();
        rig.awaitReady();
        customers.retryUnknown(LAST_RETRIES);
        if (rig.paysWithStripe()) {
            // A shop is idle despite an open dispute, which must not be decided during the check.
            awaitQuiescence();
            decidePendingPayments();
        }
        if (!refunds.finish(IDLE_TIMEOUT)) {
            violations.add("The webhooks of the fake Stripe server were not all accepted within " + IDLE_TIMEOUT);
        }
        customers.readAgain();
        awaitQuiescence();
    }

    private void awaitQuiescence() {
        new Quiescence(rig.live(), plan.idle()).await(IDLE_TIMEOUT).forEach(it -> violations.add(it.toString()));
    }

    @Override
    public List<String> check(List<Applied<Planned>> applied) throws IOException {
        if (!load.hasStaff()) {
            // Only a shipment or a return is a reason to refuse a cancellation.
            violations.addAll(customers.refused());
        }
        checkConsistency(applied);
        // The second check finds changes in a shop that seemed idle.
        customers.readAgain();
        awaitQuiescence();
        Evidence evidence = checkConsistency(applied);
        situations = Situation.count(evidence.traffic().events());
        // This comes last, so that the threads of the export do not count as a leak.
        String csv = rig.edge("order-service").text(ExportCheck.ALL_TIME);
        export = ExportCheck.of(csv, evidence.books().ledger());
        violations.addAll(export.differences());
        return List.copyOf(violations);
    }

    private Evidence checkConsistency(List<Applied<Planned>> applied) throws IOException {
        int mails =
                applied.stream().mapToInt(it -> it.planned().maxRepeatedMails()).sum();
        Evidence evidence = new Collector(rig.live(), limits(applied), faults.interference(mails))
                .collect(Optional.of(ClientHistory.read(historyFile)), baseline);
        JSON.writeValue(folder.path().resolve("evidence.json").toFile(), evidence);
        Checker.check(evidence).forEach(it -> violations.add(it.toString()));
        return evidence;
    }

    private Limits limits(List<Applied<Planned>> applied) {
        Duration sum = applied.stream().map(Applied::took).reduce(Duration.ZERO, Duration::plus);
        // Concurrent faults overlap, so their sum may exceed the whole schedule.
        Duration end = applied.getLast().reverted();
        Limits limits = plan.limits().withOutages(sum.compareTo(end) < 0 ? sum : end);
        boolean clocksWereOff =
                applied.stream().anyMatch(it -> it.planned().kind().isClock());
        return clocksWereOff ? limits.withClocks(limits.clocks().plus(Faults.CLOCK_OFFSET)) : limits;
    }

    /** Writes the page and the timeline of {@code ./warren chaos}, and returns the lines to print. */
    List<String> report(Result<Planned> result) {
        var report = new Report(plan, result, sampler.samples(), customers.accepted());
        folder.write("report.html", List.of(report.html()));
        folder.write("timeline.txt", report.timeline());
        var lines = new ArrayList<>(report.timeline());
        if (rig.paysWithStripe()) {
            lines.add(refunds.toString());
        }
        lines.add(Situation.line(situations) + ", held back from shipping " + held());
        lines.add(export.toString());
        lines.add("report: " + folder.path().resolve("report.html"));
        lines.add(report.summary());
        return lines;
    }

    int accepted() {
        return customers.accepted();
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
        return warehouse.held();
    }

    @Override
    public void close() throws IOException {
        areFaultsOver = true;
        staff.close();
        sampler.close();
        history.close();
    }
}
