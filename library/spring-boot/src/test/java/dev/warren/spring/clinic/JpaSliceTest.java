package dev.warren.spring.clinic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.spring.WarrenTester;
import dev.warren.spring.clinic.Clinic.Owner;
import dev.warren.spring.clinic.Clinic.OwnerRegistered;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@DataJpaTest(showSql = false)
@Import(Clinic.Reception.class)
@Isolated
@Tag("slow")
class JpaSliceTest {

    @Autowired
    Owners owners;

    @Autowired
    WarrenTester warren;

    @Test
    void a_domain_event_is_visible_only_in_its_transaction_and_gone_after_the_rollback() {
        owners.save(Owner.register("Ada"));

        assertThat(warren.published()).containsExactly(new OwnerRegistered("Ada"));
        assertThat(CompletableFuture.supplyAsync(() -> warren.published()).join())
                .isEmpty();
        TestTransaction.end();
        assertThat(warren.published()).isEmpty();
    }

    @Test
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void a_repository_publishes_in_its_own_transaction() {
        owners.save(Owner.register("Grace"));

        assertThat(warren.published()).containsExactly(new OwnerRegistered("Grace"));
    }

    @Test
    void an_imported_listener_receives_a_delivered_event() {
        warren.deliver(new OwnerRegistered("Ada"));

        assertThat(warren.published()).containsExactly(new InvoiceSent("Ada"));
    }

    @Test
    void a_failure_inside_the_tests_transaction_publishes_nothing() {
        assertThatThrownBy(() -> warren.deliver(new OwnerRegistered(""))).hasMessage("an owner without a name");

        assertThat(warren.published()).isEmpty();
    }

    @Test
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void an_entity_listener_publishes_with_the_injected_template() {
        owners.delete(owners.save(Owner.register("Edsger")));

        assertThat(warren.published()).containsExactly(new OwnerRegistered("Edsger"), new InvoiceSent("Edsger"));
    }
}
