package dev.warren.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.UserEvent.CreditLimitChanged;
import dev.warren.events.UserEvent.CreditReleased;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

@Tag("slow")
class AnyEventTest {

    /** An event, and a version to say it in. */
    record Saying(EventType type, Event event) {}

    @Property
    void whatever_is_said_keeps_its_schema_and_is_understood_as_it_was_meant(@ForAll("sayings") Saying it) {
        byte[] json = ShopEvents.write(it.type().name(), it.event());

        assertThat(Schemas.errors(it.type(), new String(json, UTF_8))).isEmpty();
        assertThat(Schemas.errorsAtFirst(it.type(), new String(json, UTF_8))).isEmpty();
        Event understood = Catalogue.read(it.type().name(), json);
        if (it.type().equals(ShopEvents.newest(it.type()))) {
            assertThat(understood).isEqualTo(it.event());
        }
        assertThat(ShopEvents.write(it.type().name(), understood)).isEqualTo(json);
    }

    @Provide
    Arbitrary<Saying> sayings() {
        return Arbitraries.of(Catalogue.types())
                .flatMap(type -> AnyEvent.of(type).map(event -> new Saying(type, event)));
    }

    /** Every event that can be said, up to the edges of the rules. */
    private static final class AnyEvent {

        private static final Arbitrary<CurrencyUnit> CURRENCY =
                Arbitraries.of(CurrencyUnit.registeredCurrencies().stream()
                        .filter(currency -> !currency.isPseudoCurrency())
                        .toList());
        private static final Arbitrary<PaymentMethod> METHOD = Arbitraries.strings()
                .withChars('I', 'Z')
                .withCharRange('a', 'z')
                .withCharRange('0', '9')
                .withChars('_')
                .ofMinLength(1)
                .ofMaxLength(64)
                .map(PaymentMethod::spelled);
        private static final Arbitrary<String> COUNTRY =
                Arbitraries.strings().withCharRange('A', 'Z').ofLength(2);

        private static final Arbitrary<String> REFERENCE = Arbitraries.strings()
                .withCharRange(' ', '~')
                .ofMinLength(1)
                .ofMaxLength(64)
                .injectNull(0.5);
        private static final Arbitrary<String> LOCALE =
                Arbitraries.of("de", "de-DE", "fil", "es-419", "zh-Hant-TW").injectNull(0.5);
        private static final Arbitrary<Boolean> FLAG = Arbitraries.of(true, false);
        private static final Arbitrary<Integer> NUMBER = Arbitraries.integers().greaterOrEqual(1);
        private static final Arbitrary<Integer> LINE = Arbitraries.integers().between(1, 100);
        private static final Arbitrary<Integer> QUANTITY =
                Arbitraries.integers().between(1, 10_000);

        /** Whose money may be nothing. */
        private static final Set<Class<?>> MAY_BE_ZERO = Set.of(
                CreditLimitChanged.class,
                CreditReleased.class,
                OrderEvent.OrderCancelled.class,
                OrderEvent.OrderShipped.class,
                OrderEvent.ShipmentCorrected.class);

        private static final Map<EventType, Arbitrary<? extends Event>> BY_TYPE =
                Catalogue.types().stream().collect(Collectors.toMap(type -> type, AnyEvent::any));

        private AnyEvent() {}

        static Arbitrary<? extends Event> of(EventType type) {
            return BY_TYPE.get(type);
        }

        private static Arbitrary<? extends Event> any(EventType type) {
            if (type.eventClass() == OrderPlaced.class) {
                return Combinators.combine(
                                uuids().map(OrderId::new), uuids().map(UserId::new), orders(), METHOD, COUNTRY)
                        .as((order, user, items, method, country) ->
                                new OrderPlaced(order, user, items, OrderItem.total(items), method, country));
            }
            if (type.eventClass() == OrderEvent.OrderConfirmed.class) {
                return Arbitraries.oneOf(confirmations(), confirmationsWithLines());
            }
            if (type.eventClass() == OrderEvent.ItemsReturned.class) {
                return CURRENCY.flatMap(AnyEvent::returns);
            }
            if (type.eventClass() == OrderEvent.FreeOrderConfirmed.class) {
                return Combinators.combine(
                                uuids().map(OrderId::new),
                                uuids().map(UserId::new),
                                texts(64),
                                CURRENCY.map(Money::zero),
                                COUNTRY)
                        .as((order, user, sku, zero, country) -> new OrderEvent.FreeOrderConfirmed(
                                order, user, List.of(new OrderItem(sku, 2, zero)), zero, country));
            }
            if (type.eventClass() == OrderEvent.PaymentRequested.class) {
                return Combinators.combine(
                                uuids().map(OrderId::new),
                                uuids().map(UserId::new),
                                CURRENCY.flatMap(it -> money(it, 1)),
                                METHOD,
                                REFERENCE,
                                LOCALE)
                        .as((order, user, amount, method, reference, locale) -> new OrderEvent.PaymentRequested(
                                order,
                                user,
                                amount,
                                method.token(),
                                method.exactToken(),
                                null,
                                null,
                                reference,
                                locale));
            }
            var values = Stream.of(type.eventClass().getRecordComponents())
                    .map(AnyEvent::value)
                    .toList();
            return Combinators.combine(values).as(made -> event(type.eventClass(), made));
        }

        private static Arbitrary<Event> confirmations() {
            return Combinators.combine(uuids().map(OrderId::new), uuids().map(UserId::new), orders(), FLAG)
                    .as((order, user, items, hasItems) -> new OrderEvent.OrderConfirmed(
                            order, user, OrderItem.total(items), hasItems ? items : null));
        }

        private static Arbitrary<Event> confirmationsWithLines() {
            return Combinators.combine(
                            uuids().map(OrderId::new),
                            uuids().map(UserId::new),
                            Arbitraries.randomValue(AnyLines::of),
                            REFERENCE,
                            LOCALE,
                            uuids().injectNull(0.5))
                    .as((order, user, lines, reference, locale, address) -> new OrderEvent.OrderConfirmed(
                            order,
                            user,
                            OrderLines.total(lines),
                            OrderLines.items(lines),
                            "DE",
                            reference,
                            locale,
                            address,
                            lines));
        }

        private static Arbitrary<Event> returns(CurrencyUnit currency) {
            Arbitrary<Money> money = money(currency, 0);
            var items = Combinators.combine(LINE, texts(64).injectNull(0.5), QUANTITY, FLAG, money)
                    .as(ReturnedUnits::new)
                    .list()
                    .ofMinSize(1)
                    .ofMaxSize(3);
            return Combinators.combine(uuids(), money, NUMBER, items, FLAG, money, stockUnits(), REFERENCE)
                    .as((id, total, number, units, restock, refund, stock, reference) -> new OrderEvent.ItemsReturned(
                            new OrderId(id), new UserId(id), total, number, units, restock, refund, stock, reference));
        }

        private static Arbitrary<List<ShippedUnits>> shippedUnits() {
            return Combinators.combine(LINE, texts(64), texts(200).injectNull(0.5), QUANTITY)
                    .as(ShippedUnits::new)
                    .list()
                    .ofMinSize(1)
                    .ofMaxSize(3);
        }

        private static Arbitrary<Tracking> trackings() {
            var urls =
                    Arbitraries.of("http://example.org", "HTTPS://example.org:8443/a@b?n=1&m=%20#c", "http://[::1]/");
            return Combinators.combine(texts(64).injectNull(0.5), texts(128).injectNull(0.5), urls.injectNull(0.5))
                    .as(Tracking::new);
        }

        private static Arbitrary<StockUnits> stockUnits() {
            Arbitrary<Integer> units = Arbitraries.integers().between(0, 1_000_000);
            var articles = Combinators.combine(texts(64), units, units).as(StockUnits.Article::new);
            return Combinators.combine(NUMBER, articles.map(List::of)).as(StockUnits::new);
        }

        private static Arbitrary<Object> value(RecordComponent component) {
            double absent = component.getAnnotatedType().isAnnotationPresent(Nullable.class) ? 0.5 : 0;
            return switch (component.getName()) {
                case "reference" -> REFERENCE.asGeneric();
                case "locale" -> LOCALE.asGeneric();
                case "addressId" -> uuids().injectNull(absent).asGeneric();
                case "units" -> stockUnits().injectNull(absent).asGeneric();
                case "shipment" -> NUMBER.asGeneric();
                case "items" -> shippedUnits().asGeneric();
                case "tracking" -> trackings().asGeneric();
                case "paymentMethod" ->
                    METHOD.map(PaymentMethod::spelling).injectNull(absent).asGeneric();
                case "userId" -> uuids().map(UserId::new);
                case "orderId" -> uuids().map(OrderId::new);
                case "paymentId" -> uuids().map(PaymentId::new);
                case "notificationId" -> uuids().map(NotificationId::new);
                case "name", "providerReference" -> texts(200).asGeneric();
                case "until" -> Arbitraries.longs().between(0, 1L << 42).map(Instant::ofEpochMilli);
                case "email" -> emails().asGeneric();
                case "waived", "byStaff", "abandoned", "unlimited" ->
                    Arbitraries.<Object>just(true).injectNull(0.5);
                case String name
                when name.equals("total") && component.getDeclaringRecord() == OrderEvent.FreeOrderCancelled.class ->
                    CURRENCY.map(Money::zero);

                default -> {
                    long least = MAY_BE_ZERO.contains(component.getDeclaringRecord()) ? 0 : 1;
                    yield component.getType() == Money.class
                            ? CURRENCY.flatMap(currency -> money(currency, least))
                                    .asGeneric()
                            : Arbitraries.<Object>of(component.getType().getEnumConstants())
                                    .filter(it -> !((Enum<?>) it).name().equals("UNRECOGNIZED"));
                }
            };
        }

        private static Event event(Class<?> type, List<Object> values) {
            try {
                return (Event) type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .toArray(Class<?>[]::new))
                        .newInstance(values.toArray());
            } catch (ReflectiveOperationException e) {
                throw new AssertionError("say how to make any " + type, e);
            }
        }

        private static Arbitrary<UUID> uuids() {
            Arbitrary<Long> halves = Arbitraries.longs();
            return Combinators.combine(halves, halves).as(UUID::new);
        }

        private static Arbitrary<Money> money(CurrencyUnit currency, long minMinor) {
            long maxMinor = BigDecimal.TEN
                    .pow(MoneyRules.integerDigits(currency) + currency.getDecimalPlaces())
                    .subtract(BigDecimal.ONE)
                    .longValueExact();
            return Arbitraries.longs().between(minMinor, maxMinor).map(minor -> Money.ofMinor(currency, minor));
        }

        /** Up to a hundred items of ten thousand pieces: the price of one leaves room for the sum of all. */
        private static Arbitrary<List<OrderItem>> orders() {
            return CURRENCY.flatMap(currency -> {
                Arbitrary<Money> price =
                        Arbitraries.longs().between(1, 1_000_000_000).map(minor -> Money.ofMinor(currency, minor));
                return Combinators.combine(texts(64), Arbitraries.integers().between(1, 10_000), price, taxRates())
                        .as(OrderItem::new)
                        .list()
                        .ofMinSize(1)
                        .ofMaxSize(100);
            });
        }

        /** With every number of decimals. */
        private static Arbitrary<TaxRate> taxRates() {
            return Arbitraries.integers()
                    .between(0, 4)
                    .flatMap(decimals -> Arbitraries.integers()
                            .between(0, (int) Math.pow(10, decimals) - 1)
                            .map(rate -> new TaxRate(BigDecimal.valueOf(rate, decimals))));
        }

        /** All of Unicode, characters beyond the first plane included, ending in something that is not blank. */
        private static Arbitrary<String> texts(int max) {
            Arbitrary<String> character = Arbitraries.integers()
                    .between(0, Character.MAX_CODE_POINT)
                    .filter(point -> Character.getType(point) != Character.CONTROL
                            && Character.getType(point) != Character.SURROGATE)
                    .map(Character::toString);
            Arbitrary<String> ending = Arbitraries.of("a", "Ж", "é", "猫", "🐇");
            return Combinators.combine(character.list().ofMaxSize(max - 1), ending)
                    .as((start, end) -> String.join("", start) + end);
        }

        private static Arbitrary<String> emails() {
            Arbitrary<String> local = Arbitraries.strings()
                    .withCharRange('a', 'z')
                    .withChars(".+-_'éЖ猫")
                    .ofMinLength(1)
                    .ofMaxLength(64);
            Arbitrary<String> domain = Arbitraries.strings()
                    .withCharRange('a', 'z')
                    .withChars(".-é")
                    .ofMinLength(1)
                    .ofMaxLength(189);
            return Combinators.combine(local, domain).as((mailbox, host) -> mailbox + "@" + host);
        }
    }
}
