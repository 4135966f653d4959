package dev.warren.timings;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The events, the saga and the main loop that the three programs share. */
final class Workload {

    static final String DATABASE = System.getenv().getOrDefault("CONTEST_DATABASE", "");
    static final String BROKER = System.getenv().getOrDefault("CONTEST_BROKER", "");
    static final String INSERT = "insert into steps values (?, ?)";

    record Item(String sku, int quantity, String name) {}

    record Order(UUID id, List<Item> items) {}

    /** Has no handler. */
    @Event("shop.noted.v1")
    record Noted(UUID order, List<Item> items) {}

    @Event("shop.placed.v1")
    record Placed(UUID order, List<Item> items) {}

    @Event("shop.reserve.v1")
    record Reserve(UUID order, List<Item> items) {}

    @Event("shop.ship.v1")
    record Ship(UUID order, List<Item> items) {}

    @Event("shop.done.v1")
    record Done(UUID order) {}

    static final SagaDefinition<Order> CHECKOUT = SagaDefinition.of("checkout", Order.class, Order::id)
            .step(
                    "reserve",
                    step -> step.publish(Reserve.class, order -> new Reserve(order.id(), order.items()))
                            .completesOn(Done.class)
                            .timeout(Duration.ofMinutes(1))
                            .noCompensation())
            .step(
                    "ship",
                    step -> step.publish(Ship.class, order -> new Ship(order.id(), order.items()))
                            .completesOn(Done.class)
                            .timeout(Duration.ofMinutes(1))
                            .noCompensation())
            .onSuccess(Placed.class, order -> new Placed(order.id(), order.items()));

    /** Released by the handler of {@link Placed}. */
    static final Semaphore HANDLED = new Semaphore(0);

    private static final Duration WARM_UP = Duration.ofSeconds(3);

    /** Each method is one transaction, which also stores a row. */
    interface Service {
        void publish(UUID order, Object event) throws Exception;

        void startSaga(Order order) throws Exception;
    }

    private Workload() {}

    /** Answers after the warm-up, and then after each line of standard input: an operation and a number of items. */
    static void run(Callable<Service> start) {
        var answers = System.out;
        System.setOut(System.err);
        try (var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            Service service = start.call();
            long end = System.nanoTime() + WARM_UP.toNanos();
            while (System.nanoTime() < end) {
                for (String operation : List.of("publish", "handle", "saga")) {
                    perform(service, operation, 10);
                }
            }
            answers.println("done");
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                perform(service, words[0], Integer.parseInt(words[1]));
                answers.println("done");
            }
        } catch (Exception e) {
            e.printStackTrace();
            // The frameworks' threads would keep the process alive, and its caller waiting.
            System.exit(1);
        }
        System.exit(0);
    }

    private static void perform(Service service, String operation, int count) throws Exception {
        var id = UUID.randomUUID();
        List<Item> items = IntStream.range(0, count)
                .mapToObj(n -> new Item("ARTICLE-" + n, 1, "Green tea"))
                .toList();
        switch (operation) {
            case "publish" -> service.publish(id, new Noted(id, items));
            case "handle" -> service.publish(id, new Placed(id, items));
            case "saga" -> service.startSaga(new Order(id, items));
            default -> throw new IllegalArgumentException("There is no operation " + operation);
        }
        if (!operation.equals("publish") && !HANDLED.tryAcquire(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("The operation %s did not end within a minute".formatted(operation));
        }
    }
}
