package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.internal.system.Command;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the manual's curl examples against a whole system. */
@ExtendWith(SharedRig.class)
class ReadmeOrderIT {

    @BeforeAll
    static void curl_is_installed_or_required() {
        boolean installed = Command.of("sh", "-c", "command -v curl").run().succeeded();
        assumeTrue(installed || "true".equals(System.getenv("CI")), "needs curl");
    }

    @ParameterizedTest
    @CsvSource({"README.md, CONFIRMED", "docs/getting-started/first-order.md, CANCELLED"})
    void the_order_pasted_from_the_manual_ends_as_described(String page, String status, Rig rig) throws Exception {
        // The manual's remedy for an order that is still open.
        String order = await().until(
                        () -> Command.of("sh", "-c", script(page, rig))
                                .run()
                                .lines()
                                .getLast(),
                        it -> it.contains("\"deadline\":null"));

        assertThat(order).contains("\"status\":\"" + status + "\"");
        String mails = "/notifications?orderId="
                + new ObjectMapper().readTree(order).get("id").asText();
        await().until(() ->
                rig.edge("notification-service").read(mails).toString().contains("SENT"));
    }

    @Test
    void following_both_pages_twice_registers_no_user_twice(Rig rig) throws Exception {
        var idsByEmail = new HashMap<String, Set<String>>();
        for (String page : List.of("README.md", "docs/getting-started/first-order.md")) {
            String registration = script(page, rig).split("\n\n", 2)[0] + "; echo \"$user\"";
            for (int run = 0; run < 2; run++) {
                String id = Command.of("sh", "-c", registration).run().lines().getLast();
                String email = rig.edge("user-service")
                        .read("/users/" + id)
                        .get("email")
                        .asText();
                idsByEmail.computeIfAbsent(email, it -> new HashSet<>()).add(id);
            }
        }

        assertThat(idsByEmail)
                .allSatisfy((email, ids) -> assertThat(ids).as(email).hasSize(1));
    }

    private static String script(String page, Rig rig) throws IOException {
        String readme = Files.readString(Path.of("../..", page));
        int begin = readme.indexOf("user=$(curl");
        return readme.substring(begin, readme.indexOf("```", begin))
                .replace(
                        "localhost:8080",
                        "127.0.0.1:" + rig.service("order-service").port())
                .replace(
                        "localhost:8081",
                        "127.0.0.1:" + rig.service("user-service").port());
    }
}
