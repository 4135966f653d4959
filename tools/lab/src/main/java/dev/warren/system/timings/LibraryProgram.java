package dev.warren.system.timings;

import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.contest.ContestantProcess;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Runs one program of {@code tools/contest/timings} at a time, with a database and a virtual host of its own. */
final class LibraryProgram {

    private final IsolatedShop shop;
    private @Nullable ContestantProcess process;

    LibraryProgram(IsolatedShop shop) {
        this.shop = shop;
    }

    /** Blocks until the program has started and warmed itself up, unless it already runs. */
    ContestantProcess switchTo(String program) throws IOException, SQLException {
        String name = program.toLowerCase(Locale.ROOT);
        if (process != null) {
            if (process.name().equals(name)) {
                return process;
            }
            process.close();
        }
        shop.servers.broker().admin().createVhost(name);
        var command = IsolatedShop.process(ContestantProcess.command(
                shop.project, "timings", "dev.warren.timings.With" + program, "-Xmx256m", "-XX:+UseSerialGC"));
        process = new ContestantProcess(
                shop.servers, name, "steps", "id uuid, step text", command, shop.home.log(program));
        requireDone(process.awaitAnswer());
        return process;
    }

    /** Any other output would be taken for the end of an operation, and so falsify its time. */
    static void requireDone(String answer) {
        if (!answer.equals("done")) {
            throw new LocalException("CONTESTANT_FAILED", "The program must answer 'done' but printed " + answer);
        }
    }
}
