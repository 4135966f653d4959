package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddedServicesTest {

    private final List<Path> built = new ArrayList<>();

    @TempDir
    private Path root;

    @Test
    void a_stored_service_is_built_once_and_comes_before_a_new_one() throws IOException {
        Path stock = service("stock", "stock");
        Path points = service("points", "points");
        var stopped = new AddedServices(Map.of("stock", stock), List.of());

        assertThat(stopped.choose(List.of(), List.of(), built::add)).hasSize(1);
        assertThat(stopped.choose(List.of(points, stock), List.of(), built::add))
                .extracting(Service::label, Service::port)
                .containsExactly(tuple("stock", 8084), tuple("points", 8085));
        assertThat(built).containsExactly(stock, points, stock);
    }

    @Test
    void a_service_of_the_running_system_keeps_its_port_when_another_leaves() throws IOException {
        List<Service> members =
                AddedServiceReader.of(List.of(), List.of(service("stock", "stock"), service("points", "points")));

        assertThat(new AddedServices(Map.of(), members).choose(List.of(), List.of("stock"), built::add))
                .containsExactly(members.getLast());
        assertThat(built).isEmpty();
    }

    @Test
    void a_missing_folder_stops_the_start_until_the_service_is_moved_or_removed() throws IOException {
        var stopped = new AddedServices(Map.of("stock", root.resolve("gone")), List.of());
        Path moved = service("moved", "stock");

        assertThatThrownBy(() -> stopped.choose(List.of(), List.of(), built::add))
                .hasMessageContainingAll("SERVICE_FOLDER_MISSING", "gone", "--without stock");
        assertThat(stopped.choose(List.of(), List.of("stock"), built::add)).isEmpty();
        assertThat(stopped.choose(List.of(moved), List.of(), built::add))
                .extracting(it -> it.described().folder())
                .containsExactly(moved);
    }

    @Test
    void without_must_name_an_added_service_that_is_not_added_again() throws IOException {
        Path stock = service("stock", "stock");
        var stopped = new AddedServices(Map.of("stock", stock), List.of());

        assertThatThrownBy(() -> stopped.choose(List.of(), List.of("stok"), built::add))
                .hasMessageContainingAll("NO_SUCH_SERVICE", "was stok", "has stock");
        assertThatThrownBy(() -> stopped.choose(List.of(stock), List.of("stock"), built::add))
                .hasMessageStartingWith("BAD_OPTION");
    }

    private Path service(String folder, String name) throws IOException {
        Path path = Files.createDirectories(root.resolve(folder));
        Files.writeString(path.resolve("service.yml"), "{name: %s, noun: %1$s, run: ./it}".formatted(name));
        return path;
    }
}
