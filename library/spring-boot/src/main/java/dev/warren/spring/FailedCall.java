package dev.warren.spring;

import java.util.List;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

/** Removes from Spring's transaction what a call of a listener has added, once its SQL is rolled back. */
final class FailedCall {
    private static final boolean HAS_JPA =
            ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder", FailedCall.class.getClassLoader())
                    && ClassUtils.isPresent("jakarta.persistence.EntityManager", FailedCall.class.getClassLoader());

    private FailedCall() {}

    /** Returns the task that resets the transaction to its current state. */
    static Runnable mark() {
        List<TransactionSynchronization> before = TransactionSynchronizationManager.getSynchronizations();
        return () -> {
            var added = TransactionSynchronizationManager.getSynchronizations().stream()
                    .filter(it -> !before.contains(it))
                    .toList();
            TransactionSynchronizationManager.clearSynchronization();
            TransactionSynchronizationManager.initSynchronization();
            before.forEach(TransactionSynchronizationManager::registerSynchronization);
            added.forEach(TransactionSynchronization::beforeCompletion);
            TransactionSynchronizationUtils.invokeAfterCompletion(added, TransactionSynchronization.STATUS_ROLLED_BACK);
            if (HAS_JPA) {
                Jpa.clear();
            }
        };
    }

    private static final class Jpa {
        static void clear() {
            for (Object resource :
                    TransactionSynchronizationManager.getResourceMap().values()) {
                if (resource instanceof EntityManagerHolder holder) {
                    holder.getEntityManager().clear();
                }
            }
        }
    }
}
