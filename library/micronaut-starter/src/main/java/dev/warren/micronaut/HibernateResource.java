package dev.warren.micronaut;

import io.micronaut.transaction.TransactionStatus;
import java.sql.Connection;
import org.hibernate.Session;
import org.hibernate.Transaction;

/** The resource of Micronaut Data JPA. Only this class needs Hibernate on the class path. */
final class HibernateResource implements TransactionResource {

    static final String SESSION = "org.hibernate.Session";

    private static Session session(TransactionStatus<?> status) {
        return (Session) status.getConnection();
    }

    @Override
    public Connection connection(TransactionStatus<?> status) {
        return session(status).doReturningWork(connection -> connection);
    }

    @Override
    public boolean isActive(TransactionStatus<?> status) {
        return session(status).isOpen() && session(status).getTransaction().isActive();
    }

    /** The connection is usually writable, but Hibernate would not store the changes to the entities. */
    @Override
    public boolean isReadOnly(TransactionStatus<?> status) {
        return session(status).isDefaultReadOnly();
    }

    /** Hibernate marks its own transaction after an exception, even one that the application has caught. */
    @Override
    public boolean isRollbackOnly(TransactionStatus<?> status) {
        Transaction transaction = session(status).getTransaction();
        return status.isRollbackOnly() || (transaction.isActive() && transaction.getRollbackOnly());
    }

    @Override
    public boolean defersWrites() {
        return true;
    }

    @Override
    public void flush(TransactionStatus<?> status) {
        if (!isRollbackOnly(status)) {
            session(status).flush();
        }
    }

    @Override
    public void clear(TransactionStatus<?> status) {
        session(status).clear();
    }
}
