package dev.warren.orders;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.settings.LiveSettings;
import dev.warren.events.ApprovalEvent.ApprovalRequested;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent;
import dev.warren.events.Provider;
import dev.warren.messaging.Commands;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.customers.UnfinishedOrders;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.storage.OrderStates;
import dev.warren.orders.storage.TaxAnswers;
import dev.warren.orders.upgrade.UpgradeCheck;
import dev.warren.orders.upgrade.UpgradeSettings;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.env.Environment;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes orders and runs the order saga. {@link OrderSaga} decides on the consumed events. */
@Factory
public final class OrderService {

    public static final ServiceDescription DESCRIPTION = new ServiceDescription(() -> Warren.service("order-service")
            .publishes(OrderEvent.class, ApprovalRequested.class)
            .consumes(OrderInput.CONSUMED.toArray(Class<?>[]::new)));

    /** Not static, because every command of {@code ./warren} reads the description, and would then set up logging. */
    private final Logger log = LoggerFactory.getLogger(OrderService.class);

    public static void main(String[] arguments) {
        Micronaut.run(OrderService.class, arguments);
    }

    @Context
    Saga<OrderInput, Order> saga(
            ServiceHost host,
            Deadlines deadlines,
            Approvals approvals,
            OrderStates states,
            UnfinishedOrders unfinished,
            TaxAnswers taxes,
            UpgradeCheck upgrade,
            LiveSettings live)
            throws InterruptedException {
        List<String> approvers = approvals.approvers();
        if (approvers.isEmpty()) {
            log.info("Orders need no approval, because orders.approvals is not set");
        } else {
            log.info(
                    "Orders need the approval of {} within {}",
                    String.join(", ", approvers),
                    approvals.approvalDeadline());
        }
        return host.readingJournal()
                .checkingUpgrade(upgrade::problems)
                .configure(DESCRIPTION)
                .answers(EventContract.request(Catalogue.OPEN_ORDERS), unfinished::of)
                .answers(EventContract.request(Catalogue.ORDER_TAXES), taxes::of)
                .start(new OrderSaga(live.follow(deadlines), approvals), states);
    }

    @Singleton
    UpgradeCheck upgradeCheck(Environment environment, UpgradeSettings settings) {
        boolean isSecured = environment.getProperty("micronaut.security.enabled", Boolean.class, false);
        Optional<String> backendOnly = environment.getProperty("orders.backend-only", String.class);
        // Micronaut reads an empty value as false, which would let customers order although nobody chose that.
        if (isSecured && backendOnly.filter(String::isBlank).isPresent()) {
            throw new ConfigurationException("orders.backend-only must be true or false but was empty");
        }
        return new UpgradeCheck(isSecured, backendOnly.isPresent(), settings.chargesHaveRates());
    }

    @Context
    Commands<OrderInput, Order> commands(Saga<OrderInput, Order> saga) {
        return saga.commands();
    }

    @Context
    Requests requests(Saga<OrderInput, Order> saga) {
        return saga.warren().requests();
    }

    /** Payment-service's setting. An empty value counts as unset, as it does there. */
    @Singleton
    Provider provider(@Value("${payments.provider:}") String name) {
        return name.isBlank()
                ? Provider.SIMULATED
                : ConversionService.SHARED
                        .convert(name, Provider.class)
                        .orElseThrow(() -> new ConfigurationException("payments.provider must be one of %s but was %s"
                                .formatted(List.of(Provider.values()), name)));
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
