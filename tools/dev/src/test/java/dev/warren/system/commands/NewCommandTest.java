package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void a_start_in_another_language_names_its_own_queue() throws IOException {
        NewCommand.write(EXAMPLES, "python", folder.resolve("parcels"));

        assertThat(folder.resolve("parcels/service.yml")).content().contains("name: parcels", "python3 parcels.py");
        assertThat(folder.resolve("parcels/parcels.py")).content().contains("\"parcels.events\"");
    }

    @Test
    void nothing_is_written_over_and_what_cannot_be_is_said() throws IOException {
        Path taken = Files.createDirectory(folder.resolve("taken"));
        Files.writeString(taken.resolve("notes"), "mine");

        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "node", taken)).hasMessageContaining("is not empty");
        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "cobol", folder.resolve("new")))
                .hasMessageContaining(
                        "micronaut, node, node-requests, plain-java, python, saga, spring-boot but was cobol");
        assertThatThrownBy(() -> NewCommand.write(EXAMPLES, "node", folder.resolve("My Service")))
                .hasMessageContaining("but was My Service");
        assertThat(folder).isDirectoryContaining(path -> path.endsWith("taken"));
    }
}
