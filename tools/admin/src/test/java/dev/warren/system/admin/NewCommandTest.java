package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewCommandTest {

    private static final Path EXAMPLES = Path.of("../../examples");

    @TempDir
    Path folder;

    @Test
    void a_start_in_java_is_called_as_its_folder_is() throws IOException {
        Path target = folder.resolve("my-parcels");
        NewCommand.write(EXAMPLES, "micronaut", target);

        assertThat(target.resolve("pom.xml")).content().contains("<artifactId>my-parcels</artifactId>");
        Path source = target.resolve("src/main/java/com/example/myparcels/Orders.java");
        assertThat(source)
                .content()
                .startsWith("package com.example.myparcels;")
                .endsWith("}\n");
        assertThat(target.resolve("src/main/resources/application.properties"))
                .content()
                .contains("micronaut.application.name=my-parcels");
        assertThat(target.resolve("target")).doesNotExist();
    }

    @Test
    void a_service_of_the_shop_keeps_the_shops_name_and_renames_its_recorded_event() throws IOException {
        Path target = folder.resolve("my-loyalty");
        NewCommand.write(EXAMPLES, "loyalty", target);

        assertThat(target.resolve("README.md")).content().startsWith("# A service of the shop: my-loyalty");
        assertThat(target.resolve("src/main/java/com/example/myloyalty/PointsEarned.java"))
                .content()
                .contains("package com.example.myloyalty;", "\"my-loyalty.points-earned.v1\"");
        assertThat(Flow.read(target.resolve("src/test/resources/order.jsonl")).publishedBy("my-loyalty"))
                .extracting(FlowEvent::type)
                .containsExactly("my-loyalty.points-earned.v1");
        assertThat(NewCommand.settings(target)).isEmpty();
    }

    @Test
    void the_variables_of_a_service_get_its_name() throws IOException {
        Path target = folder.resolve("erp-hooks");
        NewCommand.write(EXAMPLES, "forwarder", target);

        assertThat(target.resolve("README.md")).content().contains("erp-hooks.ERP_HOOKS_URL=", "erp-hooks.SHOP_PUBLIC");
        assertThat(target.resolve("src/main/java/com/example/erphooks/Settings.java"))
                .content()
                .contains("\"ERP_HOOKS_SECRET\"")
                .doesNotContain("FORWARDER");
    }

    @Test
    void an_approver_is_renamed_and_keeps_its_refusal_code() throws IOException {
        Path target = folder.resolve("my-inventory");
        NewCommand.write(EXAMPLES, "stock", target);

        assertThat(target.resolve("src/main/java/com/example/myinventory/Approver.java"))
                .content()
                .contains("package com.example.myinventory;", "\"out-of-stock\"");
        assertThat(target.resolve("src/main/resources/application.properties"))
                .content()
                .contains("micronaut.application.name=my-inventory");
        assertThat(target.resolve("README.md")).content().contains("ORDERS_APPROVALS=my-inventory", "`out-of-stock`");
        assertThat(NewCommand.settings(target)).isEqualTo("ORDERS_APPROVALS=my-inventory ");
    }

    @Test
    void the_test_of_a_new_service_finds_the_checkout_that_created_it() throws IOException {
        Path target = folder.resolve("invoices");
        NewCommand.write(EXAMPLES, "micronaut-rabbitmq", target);

        String checkout = Files.readString(target.resolve("src/test/resources/checkout.txt"));
        assertThat(target.resolve(checkout.strip()).toRealPath())
                .isEqualTo(Path.of("../..").toRealPath());
    }

    @Test
    void a_start_in_another_language_names_its_own_queue() throws IOException {
        NewCommand.write(EXAMPLES, "python", folder.resolve("parcels"));

        assertThat(folder.resolve("parcels/service.yml")).content().contains("name: parcels", "python3 parcels.py");
        assertThat(folder.resolve("parcels/parcels.py")).content().contains("\"parcels.events\"");
    }

    @Test
    void the_files_of_the_finder_are_ignored() throws IOException {
        Path examples = folder.resolve("examples");
        Path example = examples.resolve("stock");
        NewCommand.write(EXAMPLES, "python", example);
        Path target = Files.createDirectory(folder.resolve("parcels"));
        Files.write(example.resolve(".DS_Store"), new byte[] {0, -1});
        Files.write(target.resolve(".DS_Store"), new byte[] {0, -1});

        NewCommand.write(examples, "stock", target);

        assertThat(target.resolve("parcels.py")).exists();
    }

    @Test
    void nothing_is_written_over_and_what_cannot_be_is_said() throws IOException {
        Path taken = Files.createDirectory(folder.resolve("taken"));
        Files.writeString(taken.resolve("notes"), "mine");

        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "node", taken)).hasMessageContaining("is not empty");
        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "cobol", folder.resolve("new")))
                .hasMessageContaining(
                        "forwarder, loyalty, micronaut, micronaut-rabbitmq, node, node-requests, plain-java, python, saga, spring-boot, stock but was cobol");
        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "node", folder.resolve("My Service")))
                .hasMessageContaining("but was My Service");
        assertThat(folder).isDirectoryContaining(path -> path.endsWith("taken"));
    }
}
