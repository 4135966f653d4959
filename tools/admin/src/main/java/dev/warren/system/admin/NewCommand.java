package dev.warren.system.admin;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.ShopEvents;
import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Project;
import dev.warren.system.text.ShellWord;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies one of the examples into a new folder, and names the project after that folder. */
@Command(
        name = "new",
        description = "Create a new service in an empty folder, based on one of the examples.",
        footer = {
            "%nBesides the variables in docs/shop/new-service.md, ./warren up gives the service BROKER_URI"
                    + " (the first broker node as one URI), MESSAGING_MANAGEMENT_URI (the management API, with the"
                    + " same credentials), NOTIFICATIONS_SMTP_HOST and NOTIFICATIONS_SMTP_PORT (the test mail server),"
                    + " and, with another --port, EDGE (the URL of order-service).",
            "%nWith --secure, it adds EDGE_SECURITY_SECRET_FILE (the secret that signs tokens) and TOKEN"
                    + " (for registering over HTTP). Without --secure, it adds WARREN_DEV_CONSOLE_TOKEN (the console's"
                    + " login, which is also in .warren/secrets/console.token). To sign in by hand, open"
                    + " /warren/?token=TOKEN on the service's port.",
            "%nWith --tls, it adds RABBITMQ_URI, MICRONAUT_SERVER_SSL_ENABLED and"
                    + " MICRONAUT_CERTIFICATE_FILE_SERVER_PATH (the key and certificate for HTTPS). The mail server"
                    + " then needs implicit TLS.",
            "%nIn service.yml, java is the JDK that runs Warren, and mvn is Warren's mvnw if Maven is"
                    + " missing. The database is named after the noun, with a final s. A build installs Warren's"
                    + " library into your Maven repository if that version is missing. To update it, run ./mvnw"
                    + " install -Dlibrary.",
            "%nFor an order's page to show the service's retries and dead letters, it needs"
                    + " warren.console.enabled=true, and must announce the path /warren under the key console. Its"
                    + " traces also need warren.console.spans=true and opentelemetry-sdk-trace, and no OpenTelemetry"
                    + " bean. A console behind your own login cannot be read. For logs --order, put the MDC key"
                    + " correlation_id into the log pattern. The example loyalty has all this."
        })
public final class NewCommand extends WritingCommand {

    /** Build output, which is not copied. */
    private static final List<String> BUILT = List.of("target", "node_modules", "package-lock.json", "__pycache__");

    /** The Finder of macOS writes this binary file into the folders that it shows. */
    private static final String FINDER_FILE = ".DS_Store";

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

    /** The one example that is not a service. */
    private static final String FRONT_END = "checkout";

    /** In this file, an example's tests find the checkout whose broker they can use. */
    private static final String CHECKOUT_FILE = "src/test/resources/checkout.txt";

    @Parameters(
            paramLabel = "FOLDER",
            description = "The folder to create the service in. Its name becomes the service name.")
    private Path folder;

    @Option(
            names = "--from",
            paramLabel = "EXAMPLE",
            defaultValue = "plain-java",
            description =
                    "The example to copy: the name of a folder in examples/, except checkout (default: ${DEFAULT-VALUE}).")
    private String from;

    @Override
    public Integer call() throws IOException {
        Path target = folder.toAbsolutePath().normalize();
        write(Project.here().folder().resolve("examples"), from, target);
        out().println("Created " + target + ". Its README explains how to start the service.");
        if (DescribedService.buildCommand(target).isPresent()) {
            out().println("Next: " + settings(target) + "./warren up --with " + ShellWord.of(folder.toString()));
        }
        return 0;
    }

    /** The shop does not wait for an approver unless it is listed. */
    static String settings(Path target) {
        var service = DescribedService.in(target);
        return service.says().stream().anyMatch(it -> ShopEvents.isA(it, ApprovalEvent.ApprovalGranted.class))
                ? "ORDERS_APPROVALS=" + service.participant().name() + " "
                : "";
    }

    /** @throws LocalException {@code NO_SUCH_EXAMPLE}, {@code FOLDER_IN_USE} or {@code BAD_NAME} */
    static void write(Path examples, String from, Path target) throws IOException {
        List<String> there =
                names(examples).stream().filter(it -> !it.equals(FRONT_END)).toList();
        if (!there.contains(from)) {
            throw new LocalException(
                    "NO_SUCH_EXAMPLE", "--from must be one of %s but was %s".formatted(String.join(", ", there), from));
        }
        if (Files.exists(target) && !(Files.isDirectory(target) && names(target).isEmpty())) {
            throw new LocalException("FOLDER_IN_USE", target + " is not empty. Specify a new or empty folder.");
        }
        String name = String.valueOf(target.getFileName());
        if (!NAME.matcher(name).matches()) {
            throw new LocalException(
                    "BAD_NAME",
                    "the folder name becomes the service name. It must start with a letter and"
                            + " consist of at most 40 lowercase letters, digits and hyphens, but was "
                            + name);
        }
        String example =
                DescribedService.in(examples.resolve(from)).participant().name();
        for (var file : files(examples.resolve(from)).entrySet()) {
            Path written = target.resolve(renamed(file.getKey(), example, name));
            Files.createDirectories(written.resolveSibling(""));
            Files.writeString(written, renamed(file.getValue(), example, name));
        }
        if (Files.exists(target.resolve(CHECKOUT_FILE))) {
            Path checkout = examples.resolve("..").toAbsolutePath().normalize().toRealPath();
            Files.writeString(target.resolve(CHECKOUT_FILE), target.toRealPath().relativize(checkout) + "\n");
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> !name.equals(FINDER_FILE))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the content of each source file, by its path. */
    private static Map<String, String> files(Path example) throws IOException {
        try (Stream<Path> all = Files.walk(example)) {
            List<Path> written = all.filter(Files::isRegularFile)
                    .filter(path -> !path.endsWith(FINDER_FILE))
                    .map(example::relativize)
                    .filter(path -> BUILT.stream().noneMatch(built -> path.startsWith(built)))
                    .toList();
            var files = new TreeMap<String, String>();
            for (Path path : written) {
                files.put(path.toString(), Files.readString(example.resolve(path)));
            }
            return files;
        }
    }

    /**
     * Java packages have no hyphens. Some artifacts have their framework before the example's name. The refusal code
     * {@code out-of-stock} does not name the service. A service's own variables begin with its name in capitals.
     */
    private static String renamed(String text, String example, String name) {
        Pattern mention = Pattern.compile(
                "(com[./]example[./])%1$s\\b|(?:(?:spring|micronaut|saga)-)?(?<!out-of-)\\b%1$s\\b".formatted(example));
        return text.lines()
                        .map(line -> mention.matcher(line)
                                .replaceAll(it -> it.group(1) == null ? name : it.group(1) + name.replace("-", "")))
                        .map(line -> line.replaceAll("\\b" + variablePrefix(example), variablePrefix(name)))
                        .collect(Collectors.joining("\n"))
                + (text.endsWith("\n") ? "\n" : "");
    }

    private static String variablePrefix(String service) {
        return service.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
    }
}
