package dev.warren.system.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code deploy/docker/start} with a fake {@code java} that prints the payment provider and its arguments. */
class StartScriptTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SHOP_STAGE=trial                                                       | started with simulated
            SHOP_STAGE=trial PAYMENTS_PROVIDER=                                    | started with simulated
            SHOP_STAGE=trial PAYMENTS_PROVIDER=stripe                              | started with stripe
            SHOP_STAGE=trial PAYMENTS_STRIPE_KEY=k                                 | started with none
            SHOP_STAGE=trial PAYMENTS_STRIPE_WEBHOOK_SECRET=s                      | started with none
            LC_ALL=C                                                               | started with none
            SHOP_STAGE=live NOTIFICATIONS_SMTP_HOST=mail                           | PAYMENTS_PROVIDER is not set
            SHOP_STAGE=live PAYMENTS_PROVIDER=stripe                               | NOTIFICATIONS_SMTP_HOST is not set
            SHOP_STAGE=live PAYMENTS_PROVIDER=stripe NOTIFICATIONS_SMTP_HOST=mail  | started with stripe
            SHOP_STAGE=live PAYMENTS_PROVIDER=stripe NOTIFICATIONS_WEBHOOK_URL=url | started with stripe
            SHOP_STAGE=live PAYMENTS_PROVIDER=stripe NOTIFICATIONS_CHANNEL=record  | started with stripe
            """)
    void only_a_trial_has_a_default_provider_and_a_live_shop_must_choose(String variables, String result)
            throws IOException {
        Outcome outcome = start(variables);

        assertThat(outcome.tail()).contains(result);
        assertThat(outcome.succeeded()).isEqualTo(result.startsWith("started"));
    }

    @Test
    void the_heap_leaves_more_than_half_of_the_memory_to_the_rest_of_the_jvm() throws IOException {
        assertThat(start("LC_ALL=C").tail()).contains("MaxRAMPercentage=40 ");
    }

    private Outcome start(String variables) throws IOException {
        Files.writeString(folder.resolve("java"), "#!/bin/sh\necho \"started with ${PAYMENTS_PROVIDER-none} $*\"")
                .toFile()
                .setExecutable(true);
        var words = new ArrayList<>(
                List.of("env", "-i", "PATH=" + folder + ":/usr/bin:/bin", "SECRETS=" + folder.resolve("none")));
        words.addAll(List.of(variables.split(" ")));
        words.add("../../deploy/docker/start");
        return new Command(words, Map.of()).run();
    }
}
