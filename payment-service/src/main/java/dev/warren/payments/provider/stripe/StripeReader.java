package dev.warren.payments.provider.stripe;

import com.stripe.exception.StripeException;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeCollection;
import com.stripe.param.DisputeListParams;
import com.stripe.param.PaymentIntentListParams;
import com.stripe.param.RefundListParams;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What a Stripe account holds, for reconciliation. Every method blocks, repeats a request that failed for a passing
 * reason, and throws {@link OutcomeUnknownException} if Stripe still gives no answer. Lists begin with the newest object.
 */
public final class StripeReader {
    private static final long PAGE = 100;
    private static final String WITH_INTENT = "data.payment_intent";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final int ATTEMPTS = 6;

    /** Other systems use the name {@code order_id} too. Warren's value is a UUIDv7. */
    private static final Pattern ORDER_ID =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

    /** @param order from the metadata; null for a payment of another system */
    public record Intent(String id, @Nullable UUID order, long minor, String currency, String status, Instant created) {
        /** Only for Warren's payments: another system's amount may not be one that {@link Money} can hold. */
        public Money amount() {
            return StripeApi.money(minor, currency);
        }
    }

    /**
     * One refund or one dispute.
     *
     * @param intent null if it belongs to another system; {@code returns} is then empty
     */
    public record Reversal(@Nullable Intent intent, Instant created, Returns returns) {}

    /** Blocks between two attempts. The command supplies it, because no thread of the service may sleep. */
    public interface Sleeper {
        void sleep(Duration pause) throws InterruptedException;
    }

    private interface Request<T> {
        T send() throws StripeException;
    }

    private interface PageRequest<T extends HasId> {
        StripeCollection<T> after(@Nullable String id) throws StripeException;
    }

    private final StripeApi api;
    private final StripeEvents events;
    private final Sleeper sleeper;

    public StripeReader(StripeSettings settings, Clock clock, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.api = new StripeApi(settings, TIMEOUT);
        this.events = new StripeEvents(api, settings, clock);
    }

    /** Returns the pages of the PaymentIntents that were created in the period, including both ends. */
    public Iterator<List<Intent>> intents(Instant from, Instant to) {
        var which = PaymentIntentListParams.builder()
                .setLimit(PAGE)
                .setCreated(PaymentIntentListParams.Created.builder()
                        .setGte(from.getEpochSecond())
                        .setLte(to.getEpochSecond())
                        .build());
        return new Pages<>(
                after -> api.v1()
                        .paymentIntents()
                        .list(which.setStartingAfter(after).build()),
                StripeReader::read);
    }

    public Iterator<List<Reversal>> refunds(Instant from) {
        var which = RefundListParams.builder()
                .setLimit(PAGE)
                .addExpand(WITH_INTENT)
                .setCreated(RefundListParams.Created.builder()
                        .setGte(from.getEpochSecond())
                        .build());
        return new Pages<>(
                after -> api.v1().refunds().list(which.setStartingAfter(after).build()), it -> {
                    Intent intent = ofWarren(it.getPaymentIntentObject());
                    return new Reversal(
                            intent,
                            Instant.ofEpochSecond(it.getCreated()),
                            intent == null ? Returns.NONE : Returns.of(StripeReturns.read(it)));
                });
    }

    public Iterator<List<Reversal>> disputes(Instant from) {
        var which = DisputeListParams.builder()
                .setLimit(PAGE)
                .addExpand(WITH_INTENT)
                .setCreated(DisputeListParams.Created.builder()
                        .setGte(from.getEpochSecond())
                        .build());
        return new Pages<>(
                after -> api.v1().disputes().list(which.setStartingAfter(after).build()), it -> {
                    Intent intent = ofWarren(it.getPaymentIntentObject());
                    return new Reversal(
                            intent,
                            Instant.ofEpochSecond(it.getCreated()),
                            intent == null ? Returns.NONE : new Returns(List.of(), List.of(StripeReturns.read(it))));
                });
    }

    /** Returns empty if this account has no such PaymentIntent. */
    public Optional<Intent> intent(String id) {
        return answer(() -> {
            try {
                return Optional.of(read(api.v1().paymentIntents().retrieve(id)));
            } catch (StripeException e) {
                if ("resource_missing".equals(e.getCode())) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    public Returns returns(String intent) {
        return answer(() -> new StripeReturns(api).look(intent));
    }

    /** Returns whether a refund or dispute of the intent changed so recently that payment-service may not know yet. */
    public boolean hasRecentNews(String intent) {
        Instant since = events.clock()
                .instant()
                .minus(events.settings().sweepInterval())
                .minusSeconds(60);
        return events.since(since, time -> false).contains(new StripeEvents.Signal(intent, true));
    }

    /** Refunds once for each key, and only if Stripe's records show that the amount is left and not disputed. */
    public Refund refund(String key, String intent, Money amount) {
        return answer(() -> new StripeReturns(api).refund(key, intent, amount, null));
    }

    private static @Nullable Intent ofWarren(@Nullable PaymentIntent it) {
        Intent intent = it == null ? null : read(it);
        return intent == null || intent.order() == null ? null : intent;
    }

    private static Intent read(PaymentIntent it) {
        String order = StripeApi.metadata(it.getMetadata(), "order_id");
        return new Intent(
                it.getId(),
                order != null && ORDER_ID.matcher(order).matches() ? UUID.fromString(order) : null,
                it.getAmount(),
                it.getCurrency(),
                it.getStatus(),
                Instant.ofEpochSecond(it.getCreated()));
    }

    private <T> T answer(Request<T> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send();
            } catch (StripeException e) {
                if (attempt == ATTEMPTS || StripeApi.isAboutKey(e) || StripeApi.isRefusal(e)) {
                    throw StripeApi.unknown(e);
                }
            }
            try {
                sleeper.sleep(FIRST_PAUSE.multipliedBy(1L << (attempt - 1)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new OutcomeUnknownException("Interrupted while waiting for Stripe");
            }
        }
    }

    /** Each call of {@code next} sends one request. Only the first page can be empty. */
    private final class Pages<S extends HasId, T> implements Iterator<List<T>> {
        private final PageRequest<S> request;
        private final Function<S, T> reader;
        private @Nullable String last;
        private boolean hasMore = true;

        Pages(PageRequest<S> request, Function<S, T> reader) {
            this.request = request;
            this.reader = reader;
        }

        @Override
        public boolean hasNext() {
            return hasMore;
        }

        @Override
        public List<T> next() {
            if (!hasMore) {
                throw new NoSuchElementException();
            }
            StripeCollection<S> page = answer(() -> request.after(last));
            hasMore = page.getHasMore();
            last = hasMore ? page.getData().getLast().getId() : null;
            return page.getData().stream().map(reader).toList();
        }
    }
}
