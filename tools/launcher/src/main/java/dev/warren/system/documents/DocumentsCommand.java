package dev.warren.system.documents;

import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import dev.warren.extras.protobuf.ProtoFiles;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Regenerates the documents after a change of a route, an event or a setting. */
@Command(
        name = "documents",
        description = "Regenerate the files that are derived from the code: the OpenAPI and AsyncAPI"
                + " documents, the Protobuf files, the references of commands and settings, Spring's IDE metadata,"
                + " the broker definitions, and the per-service entries in the deployment files. For a new event or"
                + " version, also write the first draft of its schema and its example.")
public final class DocumentsCommand implements Callable<Integer> {

    static final Path OPENAPI = Path.of("order-service/src/main/resources/openapi.yaml");
    static final Path EVENT_RESOURCES = Path.of("events-schema/src/main/resources");
    static final Path ASYNCAPI = EVENT_RESOURCES.resolve("asyncapi.yaml");
    static final Path EVENTS = Path.of("docs/shop/events.md");
    static final Path CONFIGURATION = Path.of("docs/reference/configuration.md");
    static final Path HINTS = Path.of("library/core/src/main/resources/META-INF/spring-configuration-metadata.json");

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        write(Home.here().project());
        Files.writeString(Home.here().project().resolve("docs/reference/commands.md"), CommandsPage.text(spec.root()));
        return 0;
    }

    static void write(Path project) throws IOException {
        EventDrafts.write(project.resolve(EVENT_RESOURCES), ShopEvents.types())
                .forEach(draft -> System.out.println("Wrote the draft " + project.relativize(draft)));
        Files.writeString(project.resolve(EVENTS), withNewestVersions(Files.readString(project.resolve(EVENTS))));
        Files.writeString(project.resolve(OPENAPI), OpenApi.text());
        Files.writeString(project.resolve(ASYNCAPI), ShopMessages.asyncApi(project));
        ProtoFiles.write(project.resolve(ASYNCAPI).resolveSibling("schemas"));
        Files.writeString(project.resolve(CONFIGURATION), Configuration.text(project));
        Files.writeString(project.resolve(HINTS), LibraryConfiguration.hints());
        for (var file : Deployment.texts(project).entrySet()) {
            Path path = project.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    /** Updates the first column of the table of event types. A row that already has the newest version stays. */
    static String withNewestVersions(String page) {
        String updated = page;
        for (EventType type : ShopEvents.types().reversed()) {
            String newest = ShopEvents.newest(type).name();
            if (!inFirstColumn(newest).matcher(updated).find()) {
                updated = inFirstColumn(type.name()).matcher(updated).replaceFirst("$1`" + newest + "`");
            }
        }
        return updated;
    }

    private static Pattern inFirstColumn(String type) {
        return Pattern.compile("(?m)^(\\| [^|\\n]*)`" + Pattern.quote(type) + "`");
    }
}
