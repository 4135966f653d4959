package dev.warren.spring.features;

import dev.warren.Event;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.ImmediateAcknowledgeAmqpException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Listeners that call transactional services, or throw the exceptions of Spring AMQP. */
class Callers {
    @Event("feature.calling.v1")
    record Calling(String id) {}

    @Event("feature.calling-strictly.v1")
    record CallingStrictly(String id) {}

    @Event("feature.catching.v1")
    record Catching(String id) {}

    @Event("feature.signalling.v1")
    record Signalling(String id) {}

    @Event("feature.signalling-outside.v1")
    record SignallingOutside(String id) {}

    @Event(value = "feature.signalling-in-order.v1", ordered = true)
    record SignallingInOrder(String subject, String id) {}

    static final List<String> CALLS = new CopyOnWriteArrayList<>();

    interface Counters extends Repository<Features.Counter, String> {
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        long count();
    }

    static class Ledger {
        @Autowired
        private JdbcTemplate database;

        private final TransactionTemplate template;
        private final TransactionTemplate subclass;

        Ledger(PlatformTransactionManager manager) {
            template = new TransactionTemplate(manager);
            template.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
            subclass = new TransactionTemplate(manager, template) {};
        }

        public void note(String id) {
            database.update("insert into notes values (? || ' ' || current_setting('transaction_isolation'))", id);
        }

        @Transactional(isolation = Isolation.READ_COMMITTED)
        public void usual(String id) {
            note(id);
        }

        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public void repeatable(String id) {
            note(id);
        }

        @Transactional(isolation = Isolation.SERIALIZABLE, propagation = Propagation.REQUIRES_NEW)
        public void separate(String id) {
            note(id);
        }

        public void byTemplate(String id) {
            (id.endsWith("subclass") ? subclass : template).executeWithoutResult(status -> note(id));
        }

        @Transactional
        public void run(Runnable work) {
            work.run();
        }
    }

    @Autowired
    private Ledger ledger;

    @Autowired
    private Counters counters;

    @Autowired
    private JdbcTemplate database;

    @Autowired
    private WarrenTemplate warren;

    @WarrenListener
    public void on(Calling event) {
        try {
            switch (event.id()) {
                case "called usual" -> ledger.usual(event.id());
                case "called separate" -> ledger.separate(event.id());
                case "called template", "called subclass" -> ledger.byTemplate(event.id());
                case "called repository" -> counters.count();
                default -> ledger.repeatable(event.id());
            }
        } catch (RuntimeException e) {
            ledger.note("called in vain");
        }
    }

    @WarrenListener
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void on(CallingStrictly event) {
        ledger.repeatable(event.id());
    }

    @WarrenListener(retries = 0)
    public void on(Catching event) {
        try {
            ledger.run(() -> {
                if (event.id().equals("caught sql")) {
                    database.execute("select 1 / 0");
                }
                throw new IllegalArgumentException("overdrawn");
            });
        } catch (IllegalArgumentException | DataAccessException e) {
            warren.publish(new Features.Echoed(event.id()));
        }
    }

    @WarrenListener
    public void on(Signalling event) {
        ledger.note(event.id());
        if (event.id().endsWith("by the service")) {
            ledger.run(() -> signal(event.id()));
        }
        signal(event.id());
    }

    @WarrenListener(transactional = false)
    public void on(SignallingOutside event) {
        signal(event.id());
    }

    @WarrenListener(batchSize = 10)
    @Transactional
    public void on(SignallingInOrder event) {
        ledger.note(event.id());
        if (event.id().contains("acknowledged")) {
            signal(event.id());
        }
    }

    private static void signal(String id) {
        CALLS.add(id);
        throw id.contains("acknowledged")
                ? new ImmediateAcknowledgeAmqpException("not for us")
                : new IllegalStateException(new AmqpRejectAndDontRequeueException("malformed"));
    }
}
