package dev.warren.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import dev.warren.spring.contracts.Billing.PaymentReceived;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.core.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;

/** The listener features that stop an application from starting. */
@Isolated
class RefusedListenersTest {

    static class Acknowledging {
        @WarrenListener
        public void on(PaymentReceived payment, Channel channel) {}
    }

    static class Raw {
        @WarrenListener
        public void on(Message message) {}
    }

    static class Batch {
        @WarrenListener
        public void on(List<PaymentReceived> payments) {}
    }

    static class DeliveryTag {
        @WarrenListener
        public void on(PaymentReceived payment, @Header("amqp_deliveryTag") long tag) {}
    }

    static class Expression {
        @WarrenListener
        public void on(@Payload("amount") PaymentReceived payment) {}
    }

    static class Replying {
        @WarrenListener
        @SendTo("replies")
        public String on(PaymentReceived payment) {
            return "ok";
        }
    }

    static class Answering {
        @WarrenListener(queues = "cash", transactional = false)
        public String on(PaymentReceived payment) {
            return "ok";
        }
    }

    static class Unvalidated {
        @WarrenListener
        public void on(@Validated PaymentReceived payment) {}
    }

    static class ReturningAnEvent {
        @WarrenListener
        public InvoiceSent on(PaymentReceived payment) {
            return new InvoiceSent("Ada");
        }
    }

    static class ReturningEvents {
        @WarrenListener
        public Optional<List<InvoiceSent>> on(PaymentReceived payment) {
            return Optional.empty();
        }
    }

    static class Deferred {
        @WarrenListener
        public Supplier<String> on(PaymentReceived payment) {
            return payment::toString;
        }
    }

    static class Unfinished {
        @WarrenListener
        public Stream<String> on(PaymentReceived payment) {
            return Stream.of();
        }
    }

    static class Jakarta {
        @WarrenListener
        @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.NOT_SUPPORTED)
        public void on(PaymentReceived payment) {}
    }

    static class Mandatory {
        @WarrenListener(transactional = false)
        @Transactional(propagation = Propagation.MANDATORY)
        public void on(PaymentReceived payment) {}
    }

    @Transactional
    static class Final {
        int calls;

        @WarrenListener
        public final void on(PaymentReceived payment) {
            calls++;
        }
    }

    static class Supertype {
        @WarrenListener
        public void on(String anything) {}
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Acknowledging    | Acknowledging.on    | throw an exception to reject it
            Raw              | Raw.on              | MessageMetadata
            Batch            | Batch.on            | batchSize
            DeliveryTag      | DeliveryTag.on      | MessageMetadata
            Expression       | Expression.on       | Take the whole event
            Replying         | Replying.on         | WarrenTemplate
            Answering        | Answering.on        | Return void
            Unvalidated      | Unvalidated.on      | spring-boot-starter-validation
            ReturningAnEvent | ReturningAnEvent.on | WarrenTemplate
            ReturningEvents  | ReturningEvents.on  | WarrenTemplate
            Deferred         | Deferred.on         | Wait for it in the method
            Unfinished       | Unfinished.on       | Wait for it in the method
            Jakarta          | Jakarta.on          | transactional = false
            Mandatory        | Mandatory.on        | MANDATORY
            Final            | Final.on            | Remove final
            Supertype        | Supertype.on        | @Event
            """)
    void the_error_names_the_listener_and_the_remedy(String listener, String name, String remedy) throws Exception {
        DisabledApplication.onH2()
                .withBean(Class.forName(getClass().getName() + "$" + listener))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(name)
                        .hasStackTraceContaining(remedy));
    }
}
