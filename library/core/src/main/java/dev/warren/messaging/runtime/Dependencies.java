package dev.warren.messaging.runtime;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.retention.AgedRows;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.tracing.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import javax.sql.DataSource;
import org.jetbrains.annotations.ApiStatus;

/** What the application provides to an {@link Engine}. */
@ApiStatus.Internal
public record Dependencies(
        ConnectionFactory broker,
        List<Address> nodes,
        DataSource database,
        Transactions transactions,
        List<AgedRows> aged,
        MeterRegistry meters,
        Tracing tracing,
        DatabaseClock clock) {

    Dependencies in(Schema schema) {
        return new Dependencies(
                broker, nodes, schema.on(database), schema.on(transactions), aged, meters, tracing, clock);
    }
}
