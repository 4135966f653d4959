package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.StartupArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupArchiveTest {

    @TempDir
    private Path project;

    private Path library;
    private Path archive;
    private BuiltJar program;

    @BeforeEach
    void build() throws Exception {
        Path target = Files.createDirectories(project.resolve("order-service/target"));
        Files.createDirectories(target.resolve("lib"));
        library = written(target.resolve("lib/edge.jar"), 1);
        program = new BuiltJar(project, project.resolve("copies"), "order-service");
        StartupArchive.flags(program, true);
        archive = written(target.resolve("order-service.jsa"), 2);
    }

    @Test
    void a_moved_project_discards_it() throws Exception {
        Path moved = Files.createDirectory(project.resolve("moved"));
        Files.move(project.resolve("order-service"), moved.resolve("order-service"));

        StartupArchive.flags(new BuiltJar(moved, moved.resolve("copies"), "order-service"), false);

        assertThat(moved.resolve("order-service/target/order-service.jsa")).doesNotExist();
    }

    @Test
    void a_project_that_is_reached_through_a_symbolic_link_keeps_it(@TempDir Path elsewhere) throws Exception {
        Path linked = Files.createSymbolicLink(elsewhere.resolve("project"), project);

        StartupArchive.flags(new BuiltJar(linked, linked.resolve("copies"), "order-service"), false);

        assertThat(archive).exists();
    }

    private static Path written(Path file, int second) throws Exception {
        Files.writeString(file, "");
        return Files.setLastModifiedTime(file, FileTime.fromMillis(second * 1000L));
    }

    @Test
    void one_that_is_newer_than_the_build_is_used_by_every_instance() {
        assertThat(StartupArchive.flags(program, true)).contains("-XX:SharedArchiveFile=" + archive);
        assertThat(StartupArchive.flags(program, false)).contains("-XX:SharedArchiveFile=" + archive);
        assertThat(archive).exists();
    }

    @Test
    void the_first_instance_makes_room_for_a_new_one_after_a_build() throws Exception {
        written(library, 3);

        StartupArchive.flags(program, false);
        assertThat(archive).exists();
        StartupArchive.flags(program, true);
        assertThat(archive).doesNotExist();
    }
}
