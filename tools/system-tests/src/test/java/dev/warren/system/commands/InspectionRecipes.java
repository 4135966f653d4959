package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Command;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the manual's commands that open a database and publish an event, on a system with TLS. */
record InspectionRecipes(ScratchProject project, Certificates certificates) {

    private static final String ORDER = "019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80";

    void check() throws IOException {
        boolean isInstalled = Command.of("sh", "-c", "command -v psql && command -v curl")
                .run()
                .succeeded();
        assumeTrue(isInstalled || "true".equals(System.getenv("CI")), "needs psql and curl");
        for (String database : List.of("orders", "users", "payments", "notifications")) {
            assertThat(query(database, "select current_database(), count(*) from outbox"))
                    .contains(database);
        }

        String publish = recipe("replay-a-fixture.md", "id=$(")
                .replace("http://127.0.0.1:15672", state().broker().managementUrl())
                .replace("points.events", "notification-service.events");
        assertThat(run(publish)).contains("{\"routed\":true}");

        await().until(() ->
                query("notifications", "select order_id from notifications").contains(ORDER));
    }

    private String query(String database, String sql) throws IOException {
        int port = URI.create(
                        state().database().urls().get(Service.ORDER.label()).substring("jdbc:".length()))
                .getPort();
        String psql = recipe("run.md", "db=orders")
                .replace("db=orders", "db=" + database)
                .replace("54329", String.valueOf(port));
        return run(psql + " -c '" + sql + "'");
    }

    private State state() {
        return StateFile.of(new Home(project.folder())).read();
    }

    private static String recipe(String file, String beginning) throws IOException {
        String page = Files.readString(Path.of("../../docs/getting-started", file));
        int begin = page.indexOf(beginning);
        return page.substring(begin, page.indexOf("```", begin)).strip();
    }

    private String run(String script) {
        var outcome = new Command(
                        List.of(
                                "sh",
                                "-ec",
                                "cd \"$0\"\n" + script,
                                project.folder().toString()),
                        Map.of("CURL_CA_BUNDLE", certificates.authority().toString()))
                .run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
        return String.join("\n", outcome.lines());
    }
}
