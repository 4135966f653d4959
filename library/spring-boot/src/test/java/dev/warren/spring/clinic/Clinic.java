package dev.warren.spring.clinic;

import dev.warren.Event;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.contracts.Billing.InvoiceSent;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.Id;
import jakarta.persistence.PostRemove;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.domain.AbstractAggregateRoot;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application with a controller, an aggregate root, several event prefixes and an event that is not a record. */
@SpringBootApplication(
        excludeName = {
            "org.springframework.modulith.events.config.EventPublicationAutoConfiguration",
            "org.springframework.modulith.events.config.EventExternalizationAutoConfiguration",
            "org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration"
        })
class Clinic {

    @Event("owner.registered.v1")
    record OwnerRegistered(String ownerName) {}

    @Event(value = "visit.booked.v1", subject = "pet")
    static class VisitBooked {
        public String pet;
    }

    static VisitBooked visitOf(String pet) {
        var visit = new VisitBooked();
        visit.pet = pet;
        return visit;
    }

    /** JPA creates it before the transaction manager exists. */
    static class FinalInvoice {
        private final WarrenTemplate warren;

        FinalInvoice(WarrenTemplate warren) {
            this.warren = warren;
        }

        @PostRemove
        void send(Owner owner) {
            warren.publish(new InvoiceSent(owner.name));
        }
    }

    @EntityListeners(FinalInvoice.class)
    @Entity(name = "owners")
    static class Owner extends AbstractAggregateRoot<Owner> {
        @Id
        String name;

        static Owner register(String name) {
            var owner = new Owner();
            owner.name = name;
            return owner.andEvent(new OwnerRegistered(name));
        }
    }

    @RestController
    static class Visits {

        private final WarrenTemplate warren;

        Visits(WarrenTemplate warren) {
            this.warren = warren;
        }

        @Transactional
        @PostMapping("/visits")
        public void book() {
            warren.publish(visitOf("Leo"));
        }
    }

    @Service
    static class Reception {

        final List<String> welcomed = new CopyOnWriteArrayList<>();
        private final WarrenTemplate warren;

        Reception(WarrenTemplate warren) {
            this.warren = warren;
        }

        @WarrenListener
        void welcome(OwnerRegistered owner) {
            warren.publish(new InvoiceSent(owner.ownerName()));
            if (owner.ownerName().isEmpty()) {
                throw new IllegalArgumentException("an owner without a name");
            }
            welcomed.add(owner.ownerName());
        }
    }
}
