package dev.warren.system.simulation;

import static dev.warren.system.simulation.PaidOrder.ID;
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
import dev.warren.events.ReturnedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.StockUnits.Article;
import dev.warren.events.Tracking;
import dev.warren.fixtures.TestSeed;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/**
 * Runs random shipments, returns and cancellations of orders with random prices, discounts and taxes through the
 * deciders of order-service and payment-service, against a model that counts each unit and each cent.
 * {@code PeopleTest} covers stale readings, and money that goes back without units.
 */
class AnyReturnsTest {

    private static final List<String> RATES = List.of("0", "0.021", "0.07", "0.08875", "0.19", "0.255");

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
        private final Provider provider;
        private final int goods;
        private final List<OrderLine> lines;
        private final PaidOrder order;
        private final List<OrderInput> accepted = new ArrayList<>();
        private final int[] open;
        private final int[] atCustomer;
        private final int[] removed;
        private boolean hasShipped;

        Run(SplittableRandom random) {
            this.random = random;
            currency = CurrencyUnit.of(List.of("JPY", "EUR", "KWD").get(random.nextInt(3)));
            provider = random.nextBoolean() ? Provider.STRIPE : Provider.SIMULATED;
            goods = random.nextInt(1, 5);
            lines = randomLines();
            order = new PaidOrder(lines, random);
            open = lines.stream().limit(goods).mapToInt(OrderLine::quantity).toArray();
            atCustomer = new int[goods];
            removed = new int[goods];
        }

        /** The last line is shipping. A sales tax covers some of the goods, and sometimes the shipping too. */
        private List<OrderLine> randomLines() {
            boolean addsTax = random.nextBoolean();
            var all = new ArrayList<OrderLine>();
            for (int i = 0; i < goods; i++) {
                ExactRate rate = addsTax ? null : ExactRate.parse(RATES.get(random.nextInt(RATES.size())));
                String sku = "SKU-" + random.nextInt(3);
                all.add(new OrderLine(Kind.GOODS, sku, null, random.nextInt(1, 8), money(100, 999), null, rate, null)
                        .less(money(0, 50)));
            }
            for (int taxes = addsTax ? random.nextInt(1, 3) : 0, shipping = goods + taxes + 1; taxes > 0; taxes--) {
                var covers = new ArrayList<>(IntStream.rangeClosed(random.nextInt(1, goods + 1), goods)
                        .boxed()
                        .toList());
                if (random.nextInt(3) == 0) {
                    covers.add(shipping);
                }
                ExactRate rate = random.nextBoolean() ? null : ExactRate.parse("0.04875");
                all.add(new OrderLine(Kind.TAX, null, null, 1, money(0, 99), null, rate, covers));
            }
            all.add(new OrderLine(Kind.SHIPPING, null, null, 1, money(10, 99), null, null, null).less(money(0, 11)));
            return OrderLines.discounted(all, money(0, 40));
        }

        /** Returns an amount that the provider can charge. */
        private Money money(int least, int bound) {
            return Money.ofMinor(currency, random.nextInt(least, bound) * provider.step(currency));
        }

        void play() {
            for (int steps = random.nextInt(12); steps > 0; steps--) {
                step();
                order.deliverSome();
                check();
            }
            if (random.nextInt(3) == 0) {
                order.submit(new CancelOrder(ID, true, false, Submission.PLAIN));
                Arrays.fill(open, 0);
            } else {
                returnEverything();
            }
            order.deliverAll();
            check();
            Money owed = order.state instanceof Order.Cancelled ? total() : claimed();
            assertThat(paidBack()).isEqualTo(owed);
            accepted.forEach(it -> assertThat(order.submit(it)).isInstanceOf(Ignored.class));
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
            order.submit(new FulfillOrder(ID, Submission.of(null, order.version())));
            IntStream.range(0, goods).forEach(i -> send(i, open[i]));
        }

        private void ship(int i, int quantity) {
            if (submit(new Ship(ID, units(i, quantity), Tracking.NONE, submission()), quantity <= open[i])) {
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
            if (submit(aReturn(true, restock, i, quantity), quantity <= atCustomer[i])) {
                atCustomer[i] -= quantity;
                removed[i] -= restock ? quantity : 0;
            }
        }

        private void cancel(int i, int quantity) {
            boolean restock = random.nextBoolean();
            boolean leavesGoods = hasShipped || IntStream.of(open).sum() > quantity;
            if (submit(aReturn(false, restock, i, quantity), quantity <= open[i] && leavesGoods)) {
                open[i] -= quantity;
                removed[i] += restock ? 0 : quantity;
            }
        }

        private OrderInput aReturn(boolean shipped, boolean restock, int i, int quantity) {
            var terms = new ReturnTerms(provider, true, Money.zero(currency));
            return new ReturnItems(ID, units(i, quantity), restock, shipped, null, terms, submission());
        }

        private Submission submission() {
            return Submission.of("key-" + order.version(), order.version());
        }

        private static List<Units> units(int i, int quantity) {
            return List.of(new Units(i + 1, null, quantity));
        }

        private boolean submit(OrderInput command, boolean isAllowed) {
            long before = order.version();
            Object result = order.submit(command);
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
            Money worth = Money.total(
                    currency,
                    returns()
                            .flatMap(it -> it.items().stream())
                            .map(ReturnedUnits::amount)
                            .toList());
            assertThat(worth).isBetween(goodsWithTax(RoundingMode.DOWN), goodsWithTax(RoundingMode.UP));
            // What the provider cannot represent is carried over to the return of the shipping.
            assertThat(worth.minus(claimed()).getAmountMinorLong()).isBetween(0L, provider.step(currency) - 1);
            if (random.nextBoolean()) {
                submit(aReturn(false, false, lines.size() - 1, 1), true);
                assertThat(claimed()).isEqualTo(total());
            }
        }

        /** The rounding matters only for a tax that also covers the shipping. */
        private Money goodsWithTax(RoundingMode rounding) {
            Money sum = OrderLines.total(lines.subList(0, goods));
            for (OrderLine tax : lines.subList(goods, lines.size() - 1)) {
                Money base = Money.total(tax.covers().stream()
                        .map(it -> lines.get(it - 1).amount())
                        .toList());
                Money ofGoods = tax.covers().contains(lines.size())
                        ? base.minus(lines.getLast().amount())
                        : base;
                BigDecimal product = tax.amount().getAmount().multiply(ofGoods.getAmount());
                sum = sum.plus(product.divide(base.getAmount(), sum.getScale(), rounding));
            }
            return sum;
        }

        private Money total() {
            return order.state.purchase().total();
        }

        private Stream<ItemsReturned> returns() {
            return order.published.stream()
                    .map(PublishedEvent::event)
                    .filter(ItemsReturned.class::isInstance)
                    .map(ItemsReturned.class::cast);
        }

        /** Returns what order-service has asked payment-service to refund. */
        private Money claimed() {
            return Money.total(currency, returns().map(ItemsReturned::refund).toList());
        }

        private Money paidBack() {
            return Money.total(currency, order.refunds.values());
        }

        private void check() {
            assertThat(claimed()).isLessThanOrEqualTo(total());
            assertThat(paidBack()).isLessThanOrEqualTo(total());
            assertThat(order.refunds.values())
                    .allMatch(it -> provider.refuses(it).isEmpty());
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
