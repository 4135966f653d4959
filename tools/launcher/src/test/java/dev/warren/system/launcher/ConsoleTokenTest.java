package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.shop.Service;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleTokenTest {

    @Test
    void the_token_is_sent_only_to_an_added_service_of_this_system(@TempDir Path project) throws IOException {
        var home = new Home(project);
        var stock = new Service(DescribedService.in(Path.of("../../examples/stock")), Service.ALL.size());
        StateFile.of(home).write(State.NOTHING.with(List.of(stock)));
        var token = new ConsoleToken(home);
        String cookie = "warren-console=" + token.value();

        assertThat(token.cookieFor(URI.create("http://localhost:8084/warren"))).contains(cookie);
        assertThat(token.cookieFor(URI.create("http://localhost:8085/warren"))).isEmpty();
        assertThat(token.cookieFor(URI.create("http://stock.example:8084/warren")))
                .isEmpty();
    }
}
