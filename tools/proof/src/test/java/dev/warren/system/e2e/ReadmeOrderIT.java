package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.Command;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The README's example, on one whole system. */
@ExtendWith(SharedRig.class)
class ReadmeOrderIT {

    @Test
    void the_order_of_the_readme_pasted_as_a_block_is_confirmed(Rig rig) throws Exception {
        String readme = Files.readString(Path.of("../../README.md"));
        int begin = readme.indexOf("user=$(curl");
        String block = readme.substring(begin, readme.indexOf("```", begin))
                .replace(
                        "localhost:8080",
                        "127.0.0.1:" + rig.service("order-service").port())
                .replace(
                        "localhost:8081",
                        "127.0.0.1:" + rig.service("user-service").port());

        String order = Command.of("sh", "-c", block).run().lines().getLast();

        assertThat(order).contains("\"status\":\"CONFIRMED\"");
        String mails = "/notifications?orderId="
                + new ObjectMapper().readTree(order).get("id").asText();
        await().until(() ->
                rig.edge("notification-service").read(mails).toString().contains("SENT"));
    }
}
