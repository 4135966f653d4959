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

@Tag("slow")
class AnyEventTest {

    /** An event, and a version to say it in. */
    record Saying(EventType type, Event event) {}

    @Property(tries = 3000)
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

        /** Whose money may be nothing. */
        private static final Set<Class<?>> MAY_BE_ZERO =
                Set.of(CreditLimitChanged.class, CreditReleased.class, OrderEvent.OrderCancelled.class);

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
                return Combinators.combine(
                                uuids().map(OrderId::new),
                                uuids().map(UserId::new),
                                orders(),
                                Arbitraries.of(true, false))
                        .as((order, user, items, hasItems) -> new OrderEvent.OrderConfirmed(
                                order, user, OrderItem.total(items), hasItems ? items : null));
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
                                METHOD)
                        .as((order, user, amount, method) -> new OrderEvent.PaymentRequested(
                                order, user, amount, method.token(), method.exactToken()));
            }
            var values = Stream.of(type.eventClass().getRecordComponents())
                    .map(AnyEvent::value)
                    .toList();
            return Combinators.combine(values).as(made -> event(type.eventClass(), made));
        }

        private static Arbitrary<Object> value(RecordComponent component) {
            return switch (component.getName()) {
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
