package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.Warren;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribedServiceTest {

    /** What Maven would have built. */
    static final class Program {
        static final ServiceDescription DESCRIPTION = new ServiceDescription(() ->
                Warren.service("points-service").consumes(OrderConfirmed.class).catchesUp());
    }

    static final class ProgramWithParticipant {
        static final Participant PARTICIPANT = new Participant("points-service", "points", Set.of());
    }

    @TempDir
    Path folder;

    private String pom;

    @BeforeEach
    void a_program() {
        pom = "<project><!-- <mainClass>old.Main</mainClass> --><mainClass>%s</mainClass></project>"
                .formatted(Program.class.getName());
    }

    private void write(String file, String text) {
        try {
            Files.writeString(folder.resolve(file), text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void the_services_of_the_project_are_those_of_its_modules_that_are_one_in_their_order() {
        assertThat(SystemTopology.SERVICES)
                .extracting(service -> service.participant().name(), DescribedService::database)
                .startsWith(
                        tuple("order-service", "orders"),
                        tuple("user-service", "users"),
                        tuple("payment-service", "payments"),
                        tuple("notification-service", "notifications"));
    }

    @Test
    void the_saga_example_has_a_queue_for_its_saga() {
        Participant example =
                DescribedService.in(Path.of("../../examples/saga")).participant();

        assertThat(example.queues().get("shop.handler.saga.checkout.events"))
                .containsExactlyInAnyOrder("shop.done.v1", "shop.refused.v1");
        assertThat(example.consumes()).contains("shop.done.v1", "shop.ship.v1");
    }

    @Test
    void what_maven_builds_describes_itself() throws IOException {
        write("pom.xml", pom);
        assertThatThrownBy(() -> DescribedService.in(folder)).hasMessageStartingWith("NOT_BUILT: " + folder);
        Files.createDirectories(folder.resolve("target/classes"));

        var described = DescribedService.in(folder);
        assertThat(described.participant())
                .isEqualTo(new Participant("points-service", "points", Set.of("order.confirmed.v1")).catchingUp());
        assertThat(described.database()).isEqualTo("points");
        assertThat(described.isOfEngine()).isTrue();

        write("service.yml", "publishes: points.earned.v1");
        assertThat(DescribedService.in(folder).says()).containsExactly("points.earned.v1");
    }

    @Test
    void anything_else_is_described_by_a_file() {
        write("service.yml", """
                # Written in another language.
                name: stock
                noun: item
                consumes:
                  - order.placed.v2
                  - order.cancelled.v1
                run: python3 -u stock.py
                """);

        var described = DescribedService.in(folder);
        assertThat(described.participant())
                .isEqualTo(new Participant("stock", "item", Set.of("order.placed.v2", "order.cancelled.v1")));
        assertThat(described.run()).isEqualTo("python3 -u stock.py");
        assertThat(described.hasDatabase()).isFalse();
        assertThat(described.isOfEngine()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: stock, noun: item, run: ./stock, hear: a.b.v1       | supports the keys name, noun, consumes, handlers, publishes, answers, database, build, run but contains the unknown key hear
            name: Stock, noun: item, run: ./stock                     | must specify a name such as points-service but has Stock
            name: stock, run: ./stock                                 | must specify an event prefix (the key noun) such as points but has null
            name: stock, noun: item, run: ./stock, consumes: confirmed   | must specify event types such as order.confirmed.v1 but has confirmed
            name: stock, noun: item, run: ./stock, publishes: order.got.v1 | publishes order.got.v1, but every type that it publishes must begin with its event prefix (the key noun), item
            name: stock, noun: item, run: ' '                         | must specify a run command such as python3 points.py but has
            name: stock, noun: [item                                  | cannot be read
            """)
    void a_description_that_cannot_be_is_refused(String written, String why) {
        write("service.yml", "{" + written.replace("run: ' '", "run: \" \"") + "}");

        assertThatThrownBy(() -> DescribedService.in(folder))
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith("BAD_DESCRIPTION: " + folder.resolve("service.yml"))
                .hasMessageContaining(why);
    }

    @Test
    void a_queue_of_a_free_type_needs_the_ordinary_type() {
        String service =
                "name: gifts\nnoun: gift\nrun: ./gifts\nconsumes: [order.confirmed.v1]\nhandlers:\n  wrap: [%s]\n";
        write("service.yml", service.formatted("order.free-confirmed.v1"));
        assertThatThrownBy(() -> DescribedService.in(folder))
                .hasMessageStartingWith("RETIRED_EVENT: the queue gifts.handler.wrap.events")
                .hasMessageContaining("order.free-confirmed.v1 but not order.confirmed.v1");

        write("service.yml", service.formatted("order.free-confirmed.v1, order.confirmed.v1"));
        assertThat(DescribedService.in(folder).participant().consumes()).hasSize(2);
    }

    @Test
    void a_folder_without_a_service_is_told_what_it_lacks() throws IOException {
        assertThatThrownBy(() -> DescribedService.in(folder.resolve("nowhere")))
                .hasMessage(
                        "NO_SERVICE: there is no folder %s/nowhere. Specify the folder that contains the service.",
                        folder);
        assertThatThrownBy(() -> DescribedService.in(folder))
                .hasMessageContaining("neither a pom.xml nor a service.yml")
                .hasMessageContaining("run: python3 points.py");
        write("pom.xml", pom.replace(Program.class.getName(), DescribedServiceTest.class.getName()));
        Files.createDirectories(folder.resolve("target/classes"));
        assertThatThrownBy(() -> DescribedService.in(folder))
                .hasMessageContaining("has no static field of type ServiceDescription");
    }

    @Test
    void a_main_class_with_a_participant_is_refused_with_the_upgrade_step() throws IOException {
        write("pom.xml", pom.replace(Program.class.getName(), ProgramWithParticipant.class.getName()));
        Files.createDirectories(folder.resolve("target/classes"));

        assertThatThrownBy(() -> DescribedService.in(folder))
                .hasMessageStartingWith("BAD_DESCRIPTION")
                .hasMessageContaining("Replace the field PARTICIPANT with a ServiceDescription");
    }
}
