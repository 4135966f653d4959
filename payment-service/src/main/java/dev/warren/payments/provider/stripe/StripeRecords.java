package dev.warren.payments.provider.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.PaymentIntentSearchParams;
import dev.warren.edge.problem.Ids;
import dev.warren.events.OrderId;
import dev.warren.payments.provider.OrderTimes;
import dev.warren.payments.provider.PaymentRecords;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds PaymentIntents by their metadata. Stripe's lists are current but cannot filter by metadata. Its search can,
 * but lags by up to an hour, returns outdated fields, and is not available in every country.
 */
record StripeRecords(StripeApi api) implements PaymentRecords {
    static final String ORDER_ID = "order_id";
    static final String CHECKOUT_HASH = "checkout_hash";

    /** How much of the list is read for one order if the account cannot search. */
    private static final int MOST_PAGES = 20;

    @Override
    public Optional<List<String>> find(OrderId order) {
        var found = new LinkedHashSet<String>();
        try {
            boolean isComplete =
                    listSince(order, 1, found) || search(order, found) || listSince(order, MOST_PAGES, found);
            return isComplete ? Optional.of(List.copyOf(found)) : Optional.empty();
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        }
    }

    /** Returns whether those pages hold every intent that was created since the order. */
    private boolean listSince(OrderId order, int pages, Set<String> found) throws StripeException {
        Instant from = OrderTimes.placedAt(order)
                .map(it -> it.minus(OrderTimes.CLOCK_SKEW))
                .orElse(Instant.EPOCH);
        var pagesRead = new AtomicInteger();
        return list(PaymentIntentListParams.Created.builder().setGte(from.getEpochSecond()), null, page -> {
            collect(order, page, found);
            return pagesRead.incrementAndGet() < pages;
        });
    }

    /** Returns whether the account can search, and the result is complete. */
    private boolean search(OrderId order, Set<String> found) throws StripeException {
        try {
            var result = api.v1()
                    .paymentIntents()
                    .search(PaymentIntentSearchParams.builder()
                            .setQuery("metadata['%s']:'%s'".formatted(ORDER_ID, order))
                            .setLimit(StripePages.SIZE)
                            .build());
            collect(order, result.getData(), found);
            return !result.getHasMore();
        } catch (StripeException e) {
            StripeApi.requireRefusal(e, "the search for the payments of order " + order);
            return false;
        }
    }

    private static void collect(OrderId order, List<PaymentIntent> intents, Set<String> found) {
        intents.stream().filter(it -> order.equals(orderOf(it))).forEach(it -> found.add(it.getId()));
    }

    @Override
    public Recorded read(String reference) {
        try {
            PaymentIntent intent = api.v1().paymentIntents().retrieve(reference);
            return new Recorded(
                    reference,
                    orderOf(intent),
                    StripeApi.money(intent.getAmount(), intent.getCurrency()),
                    StripeIntents.progress(intent));
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        }
    }

    @Override
    public void list(Instant from, Instant to, @Nullable String cursor, Consumer<Page> pages) {
        var created = PaymentIntentListParams.Created.builder()
                .setGte(from.getEpochSecond())
                .setLte(to.getEpochSecond());
        try {
            list(created, cursor, page -> {
                pages.accept(new Page(
                        page.stream().flatMap(it -> listed(it).stream()).toList(),
                        page.getLast().getId()));
                return true;
            });
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        }
    }

    private boolean list(
            PaymentIntentListParams.Created.Builder created,
            @Nullable String cursor,
            Predicate<List<PaymentIntent>> onPage)
            throws StripeException {
        var which =
                PaymentIntentListParams.builder().setCreated(created.build()).setLimit(StripePages.SIZE);
        return StripePages.read(
                cursor,
                after -> api.v1()
                        .paymentIntents()
                        .list(which.setStartingAfter(after).build()),
                onPage);
    }

    private static Optional<Listed> listed(PaymentIntent intent) {
        return Optional.ofNullable(orderOf(intent))
                .map(order ->
                        new Listed(intent.getId(), order, StripeApi.metadata(intent.getMetadata(), CHECKOUT_HASH)));
    }

    /** Other systems on the account may use the same name for IDs of another form. */
    private static @Nullable OrderId orderOf(PaymentIntent intent) {
        String order = StripeApi.metadata(intent.getMetadata(), ORDER_ID);
        return order != null && Ids.isId(order) ? new OrderId(UUID.fromString(order)) : null;
    }
}
