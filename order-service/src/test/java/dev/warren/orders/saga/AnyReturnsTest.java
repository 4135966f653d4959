package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.saga.DrivenOrder.line;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderFulfilled;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.OrderLines;
import dev.warren.events.Provider;
import dev.warren.events.StockUnits;
import dev.warren.events.StockUnits.Article;
import dev.warren.local.TestSeed;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/** Runs random shipments, returns and cancellations of random orders against a model that counts each unit. */
class AnyReturnsTest {

    @Test
    void the_refunds_add_up_to_what_was_paid_and_the_stock_counts_follow_the_units() {
        long first = TestSeed.of(AnyReturnsTest.class);
        for (long seed = first; seed < first + 500; seed++) {
            try {
                new Run(new SplittableRandom(seed)).play();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("The order fails with -Dwarren.seed=" + seed, e);
            }
        }
    }

    private static final class Run {

        private final SplittableRandom random;
        private final CurrencyUnit currency;
        private final int goods;
        private final List<OrderLine> lines;
        private final DrivenOrder order;
        private final List<OrderInput> accepted = new ArrayList<>();
        private final int[] open;
        private final int[] atCustomer;
        private final int[] removed;
        private boolean hasShipped;

        Run(SplittableRandom random) {
            this.random = random;
            currency = CurrencyUnit.of(List.of("JPY", "EUR", "KWD").get(random.nextInt(3)));
            goods = random.nextInt(1, 5);
            lines = randomLines();
            order = DrivenOrder.confirmed(lines);
            open = lines.stream().limit(goods).mapToInt(OrderLine::quantity).toArray();
            atCustomer = new int[goods];
            removed = new int[goods];
        }

        /** The last line is shipping, which no tax covers. */
        private List<OrderLine> randomLines() {
            boolean addsTax = random.nextBoolean();
            var all = new ArrayList<OrderLine>();
            for (int i = 0; i < goods; i++) {
                ExactRate rate = addsTax ? null : ExactRate.parse(random.nextBoolean() ? "0.07" : "0.255");
                String sku = "SKU-" + random.nextInt(3);
                all.add(new OrderLine(Kind.GOODS, sku, null, random.nextInt(1, 8), money(100, 999), null, rate, null)
                        .less(money(0, 50)));
            }
            if (addsTax) {
                List<Integer> covers = IntStream.rangeClosed(random.nextInt(1, goods + 1), goods)
                        .boxed()
                        .toList();
                all.add(new OrderLine(Kind.TAX, null, null, 1, money(0, 99), null, null, covers));
            }
            all.add(new OrderLine(Kind.SHIPPING, null, null, 1, money(0, 99), null, null, null));
            return OrderLines.discounted(all, money(0, 40));
        }

        /** Returns an amount that Stripe can charge. */
        private Money money(int least, int bound) {
            return Money.ofMinor(currency, random.nextInt(least, bound) * Provider.STRIPE.step(currency));
        }

        void play() {
            for (int steps = random.nextInt(12); steps > 0; steps--) {
                step();
                check();
            }
            if (random.nextInt(3) == 0) {
                order.submit(new CancelOrder(ORDER));
                Arrays.fill(open, 0);
            } else {
                returnEverything();
            }
            check();
            accepted.forEach(it -> assertThat(order.submit(it)).isEqualTo("ignored"));
            assertThat(order.published.stream().mapToLong(PublishedEvent::sequence))
                    .isEqualTo(
                            LongStream.rangeClosed(4, order.version()).boxed().toList());
        }

        private void step() {
            int i = random.nextInt(goods);
            int quantity = random.nextInt(1, 4);
            switch (random.nextInt(10)) {
                case 0 -> fulfill();
                case 1, 2, 3 -> ship(i, quantity);
                case 4, 5, 6 -> takeBack(i, quantity);
                default -> cancel(i, quantity);
            }
        }

        private void fulfill() {
            order.submit(new FulfillOrder(ORDER));
            IntStream.range(0, goods).forEach(i -> send(i, open[i]));
        }

        private void ship(int i, int quantity) {
            if (submit(order.aShipment(line(i + 1, quantity)), quantity <= open[i])) {
                send(i, quantity);
            }
        }

        private void send(int i, int quantity) {
            open[i] -= quantity;
            atCustomer[i] += quantity;
            removed[i] += quantity;
            hasShipped = true;
        }

        private void takeBack(int i, int quantity) {
            boolean restock = random.nextBoolean();
            if (submit(order.aReturn(true, restock, line(i + 1, quantity)), quantity <= atCustomer[i])) {
                atCustomer[i] -= quantity;
                removed[i] -= restock ? quantity : 0;
            }
        }

        private void cancel(int i, int quantity) {
            boolean restock = random.nextBoolean();
            boolean leavesGoods = hasShipped || IntStream.of(open).sum() > quantity;
            if (submit(order.aReturn(false, restock, line(i + 1, quantity)), quantity <= open[i] && leavesGoods)) {
                open[i] -= quantity;
                removed[i] += restock ? 0 : quantity;
            }
        }

        private boolean submit(OrderInput command, boolean isAllowed) {
            long before = order.version();
            String result = order.submit(command);
            assertThat(order.version() > before).as("%s: %s", command, result).isEqualTo(isAllowed);
            return isAllowed && accepted.add(command);
        }

        private void returnEverything() {
            fulfill();
            for (int i = 0; i < goods; i++) {
                if (atCustomer[i] > 0) {
                    takeBack(i, atCustomer[i]);
                }
            }
            Money total = order.state.purchase().total();
            assertThat(refunded()).isEqualTo(total.minus(lines.getLast().amount()));
            submit(order.aReturn(null, false, line(lines.size(), 1)), true);
            assertThat(refunded()).isEqualTo(total);
        }

        private Money refunded() {
            List<Money> refunds = order.all(ItemsReturned.class).stream()
                    .map(ItemsReturned::refund)
                    .toList();
            assertThat(refunds).allMatch(it -> Provider.STRIPE.refuses(it).isEmpty());
            return Money.total(currency, refunds);
        }

        private void check() {
            assertThat(refunded()).isLessThanOrEqualTo(order.state.purchase().total());
            if (order.state instanceof Order.Confirmed) {
                assertThat(order.state.fulfilledAt() != null)
                        .isEqualTo(IntStream.of(open).sum() == 0);
            }
            List<StockUnits> snapshots = order.published.stream()
                    .map(it -> snapshot(it.event()))
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            assertThat(snapshots.stream().map(StockUnits::revision)).isSorted().doesNotHaveDuplicates();
            if (!snapshots.isEmpty()) {
                assertThat(snapshots.getLast().articles()).containsExactlyInAnyOrderElementsOf(expectedArticles());
            }
        }

        private Iterable<Article> expectedArticles() {
            var articles = new TreeMap<String, Article>();
            for (int i = 0; i < goods; i++) {
                String sku = lines.get(i).sku();
                Article sum = articles.getOrDefault(sku, new Article(sku, 0, 0));
                articles.put(sku, new Article(sku, sum.open() + open[i], sum.removed() + removed[i]));
            }
            return articles.values();
        }

        private static StockUnits snapshot(Object event) {
            return switch (event) {
                case OrderShipped it -> it.units();
                case ItemsReturned it -> it.units();
                case OrderFulfilled it -> it.units();
                case OrderCancelled it -> it.units();
                default -> throw new AssertionError(event);
            };
        }
    }
}
