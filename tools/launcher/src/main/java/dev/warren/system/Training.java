package dev.warren.system;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The commands of the run that writes the AOT cache, which contains only the code that this run has used. */
final class Training {

    /** They run without the user's request, so they change nothing, leave no audit record and call no outside system. */
    private static final List<List<String>> COMMANDS = Stream.of(
                    "help",
                    "status",
                    "token --operator",
                    "settings list",
                    "settings history",
                    "orders waiting",
                    "dead-letters list --limit 1",
                    "listener list",
                    "gaps list",
                    // The period is empty, so the command ends before it calls Stripe.
                    "reconcile --from 2000-01-01T00:00:00Z --to 2000-01-01T00:00:00Z",
                    // The id has a time after the end of the journal, so no entry is read.
                    "record --order 1fffffff-0000-7000-8000-000000000000",
                    "replay --dry-run --from 2000-01-01T00:00:00Z --to 2000-01-01T00:00:01Z"
                            + " --to-queue order-service.events")
            .map(line -> List.of(line.split(" ", -1)))
            .toList();

    private Training() {}

    /** A command that does not apply to this shop fails, but has loaded its classes too. */
    static void run(Consumer<String[]> execute) {
        COMMANDS.forEach(words -> execute.accept(words.toArray(String[]::new)));
        // The cache outlasts this shop, and nearly every command signs a token if the next one is secured.
        new TokenSigner(new SigningSecret("signs a token that is discarded at once"), Clock.systemUTC())
                .operator("training", Duration.ZERO);
        try {
            Path prices = Files.createTempFile("warren-training-", ".csv");
            try {
                Files.writeString(prices, "sku,currency,amount,name,tax_rate\nTEA,EUR,9.99,Tea,7%\n");
                execute.accept(new String[] {"prices", "import", "--dry-run", prices.toString()});
            } finally {
                Files.delete(prices);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
