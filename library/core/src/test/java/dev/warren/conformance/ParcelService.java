package dev.warren.conformance;

import static dev.warren.conformance.Feature.*;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;

import dev.warren.EventBuilder;
import dev.warren.HandlerBuilder;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.conformance.Parcels.Counted;
import dev.warren.conformance.Parcels.Delivered;
import dev.warren.conformance.Parcels.Erased;
import dev.warren.conformance.Parcels.ExportedParcel;
import dev.warren.conformance.Parcels.OldParcel;
import dev.warren.conformance.Parcels.Parcel;
import dev.warren.conformance.Parcels.Postcard;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The service under test, with a set of features. Like the {@link Shop}, it records each effect. */
final class ParcelService {

    static final String NAME = "shop";
    static final String QUEUE = NAME + ".events";
    static final String POSTCARD_EFFECT = "postcard";
    static final String OUT_OF_ORDER = " out of order";
    static final int THREADS = 3;
    static final int BATCH_SIZE = 5;
    static final ThreadLocal<Boolean> INTERCEPTED = ThreadLocal.withInitial(() -> false);

    final FeatureSet features;
    final ParcelFailures failures = new ParcelFailures();
    final Observations observations = new Observations();

    /** The first parcel of each person whose parcels every receiver must get in order. */
    final Map<UUID, Parcel> inOrder = new ConcurrentHashMap<>();

    /** The database as code outside a transaction reaches it, such as a non-transactional handler. */
    volatile @Nullable DataSource mailbox;

    ParcelService(FeatureSet features) {
        this.features = features;
    }

    /** Returns the schema of the consumers' Warren tables. */
    String schema() {
        return features.has(SEPARATE_SCHEMA) ? "warren" : "public";
    }

    /** Returns the event type in which parcels arrive. */
    String sentType() {
        return features.has(UPCAST) ? Parcels.OLD_TYPE : Parcels.TYPE;
    }

    /** Returns the {@code __TypeId__} of a plain message. */
    String typeId() {
        return features.has(ALIAS) ? Parcels.ALIAS : sentType();
    }

    Object event(Parcel it) {
        if (features.has(DESTINATION)) {
            return new ExportedParcel(it.id(), it.person(), it.number(), it.note());
        }
        return features.has(UPCAST) ? new OldParcel(it.id(), it.person(), it.number(), it.note()) : it;
    }

    WarrenBuilder named(String name) {
        var service = Warren.service(name);
        if (features.has(PUBLISH_INTERCEPTOR)) {
            service.publishInterceptor((event, headers) -> headers.put("tenant", "north"));
        }
        return service.set("messaging.topology.journal", !features.has(JOURNAL_OFF))
                .event(Parcel.class, Parcels.TYPE, it -> options(it.subject(Parcel::person), !features.has(UPCAST)))
                .event(OldParcel.class, Parcels.OLD_TYPE, it -> options(it.subject(OldParcel::person), true))
                .event(ExportedParcel.class, "post.exported.v1", it -> options(it, false));
    }

    private void options(EventBuilder<?> event, boolean isSent) {
        event.journal(!features.has(UNJOURNALLED_TYPE));
        if (features.has(ORDERED)) {
            event.ordered();
        }
        if (features.has(ALIAS) && isSent) {
            event.aliases(Parcels.ALIAS);
        }
    }

    WarrenBuilder publishing(WarrenBuilder service) {
        if (features.has(DESTINATION)) {
            service.publishes(
                    ExportedParcel.class,
                    to -> to.exchange(Parcels.EXISTING_EXCHANGE).header("__TypeId__", typeId()));
        } else {
            service.publishes(sentClass());
        }
        return service.publishes(Erased.class);
    }

    private Class<?> sentClass() {
        return features.has(UPCAST) ? OldParcel.class : Parcel.class;
    }

    /** @param number of the instance, from 0 */
    WarrenBuilder consuming(int number) {
        InstanceCalls calls = observations.ofNewInstance(number);
        var service = named(NAME).consumes(Parcel.class);
        addArrival(service);
        if (!features.has(DECIDER) || features.hasAny(Decisions.HANDLER_OPTIONS) || features.has(LISTENER_QUEUE)) {
            addHandler(service, calls);
        }
        if (features.has(SAGA)) {
            new ParcelSaga(this).addTo(service, calls);
            service.on(Delivered.class, (it, tx) -> Shop.record(tx, it.id(), it.effect()));
        }
        if (features.has(STORED_DECIDER)) {
            service.saga(ParcelDeciders.stored(this));
            service.on(Counted.class, (it, tx) -> Shop.record(tx, it.id(), it.effect()));
        }
        if (features.has(ERASURE)) {
            service.consumes(Erased.class);
            if (features.has(STORED_DECIDER)) {
                service.erasesSubjectOn(Erased.class, Parcel.class, Counted.class);
            } else {
                service.erasesSubjectOn(Erased.class, Parcel.class);
            }
            if (!features.has(DECIDER)) {
                service.on(Erased.class, (it, tx) -> {});
            }
        }
        if (features.has(CONSUME_INTERCEPTOR)) {
            service.consumeInterceptor((message, next) -> {
                INTERCEPTED.set(true);
                try {
                    next.proceed();
                } finally {
                    INTERCEPTED.remove();
                }
            });
        }
        return features.has(SEPARATE_SCHEMA) ? service.set("messaging.schema", schema()) : service;
    }

    private void addArrival(WarrenBuilder service) {
        if (features.has(UPCAST)) {
            service.upcast(
                    OldParcel.class,
                    Parcel.class,
                    it -> new Parcel(it.id(), it.person(), it.number(), it.note() + " upcast"));
        }
        if (features.has(SOURCE_QUEUE)) {
            service.consumes(sentClass(), from -> {
                from.queue(Shop.EXISTING_QUEUE).type(typeId());
                // The listener would read this queue anyway, so the source adds something that a run can observe.
                if (features.has(LISTENER_QUEUE)) {
                    from.idFromField("id");
                }
            });
        }
        if (features.has(SOURCE_EXCHANGE)) {
            service.consumes(sentClass(), from -> from.exchange(Parcels.EXISTING_EXCHANGE, "#"));
        }
        if (features.has(CATCH_UP)) {
            service.catchesUp();
        }
    }

    private void addHandler(WarrenBuilder service, InstanceCalls calls) {
        Body<Parcel> body = (parcel, message, transaction) -> receive(calls, parcel, message, transaction);
        if (features.hasAny(NAMED_HANDLER, LISTENER_QUEUE)) {
            service.handler(Receiver.HANDLER.handlerName(features), Parcel.class, it -> handler(it, body));
        } else {
            service.handler(Parcel.class, it -> handler(it, body));
        }
        if (features.has(LISTENER_QUEUE)) {
            service.event(Postcard.class, Parcels.POSTCARD_TYPE, it -> {
                if (features.has(ALIAS)) {
                    it.aliases(Parcels.POSTCARD_ALIAS);
                }
            });
            service.handler(
                    Receiver.HANDLER.handlerName(features),
                    Postcard.class,
                    it -> handler(it, (card, message, tx) -> record(tx, card.id(), POSTCARD_EFFECT, null, 0)));
        }
    }

    private interface Body<E> {
        void receive(E event, MessageMetadata message, Connection transaction) throws SQLException;
    }

    private <E> void handler(HandlerBuilder<E> handler, Body<E> body) {
        handler.retries(retries());
        if (features.has(NON_TRANSACTIONAL)) {
            handler.nonTransactional((event, message) -> {
                if (!TrackingPool.isUsedByCurrentThread()) {
                    observations.note(NON_TRANSACTIONAL);
                }
                Sql.transact(mailbox, it -> {
                    body.receive(event, message, it);
                    return true;
                });
            });
        } else {
            handler.transactional((event, tx) -> body.receive(event, tx.message(), tx.connection()));
        }
        if (features.has(LISTENER_QUEUE)) {
            handler.queues(Shop.EXISTING_QUEUE);
        }
        if (features.has(CONCURRENCY)) {
            handler.concurrency(THREADS);
        }
        if (features.has(BATCH)) {
            handler.batch(BATCH_SIZE, ofSeconds(1));
        }
        if (features.has(RATE_LIMIT)) {
            handler.rateLimit(1, RateLimits.HANDLER_PERIOD);
        }
        if (features.has(CIRCUIT_BREAKER)) {
            handler.circuitBreaker();
        }
    }

    /** The effect comes first, so that a failed call leaves one if it is not rolled back. */
    private void receive(InstanceCalls calls, Parcel parcel, MessageMetadata message, Connection transaction)
            throws SQLException {
        failures.calls.incrementAndGet();
        calls.enterHandler(parcel.id());
        String effect =
                effect(Receiver.HANDLER, parcel.note(), message.headers().get("tenant"), INTERCEPTED.get());
        record(
                transaction,
                parcel.id(),
                effect,
                inOrder.containsKey(parcel.person()) ? parcel.person() : null,
                parcel.number());
        failures.callPartner();
        failures.receive(Receiver.HANDLER, parcel, features.has(BATCH) && message.attempt() == 1);
    }

    static void record(Connection transaction, UUID id, String effect, @Nullable UUID account, int number)
            throws SQLException {
        Sql.update(transaction, "insert into effects values (?, ?, ?::uuid, ?)", id, effect, account, number);
    }

    static String effect(Receiver receiver, String note, @Nullable String tenant, boolean isIntercepted) {
        return receiver + ": " + note + (tenant == null ? "" : " for " + tenant)
                + (isIntercepted ? " intercepted" : "");
    }

    /**
     * Returns the effect that a parcel must have.
     *
     * @param hasTenant whether the publish interceptor has seen it
     */
    String expectedEffect(Receiver receiver, Parcel parcel, boolean hasTenant) {
        String note = parcel.note() + (features.has(UPCAST) ? " upcast" : "");
        boolean isIntercepted = features.has(CONSUME_INTERCEPTOR);
        return switch (receiver) {
            case HANDLER -> effect(receiver, note, hasTenant ? "north" : null, isIntercepted);
            case SAGA -> effect(receiver, note, null, isIntercepted) + ParcelSaga.expectedEnd(features);
            case STORED_DECIDER, DECIDER -> effect(receiver, note, null, false);
        };
    }

    /** Only an operator can start a retry that waits for an hour. */
    Retries retries() {
        return Retries.times(100, features.has(RETRY_NOW) ? ofHours(1) : ofSeconds(1));
    }

    /** Starts the instance that {@link #consuming} has described last. */
    Warren start(WarrenBuilder service) throws InterruptedException {
        return features.has(DECIDER)
                ? ParcelDeciders.start(service, this, observations.instances.getLast())
                : service.start();
    }
}
