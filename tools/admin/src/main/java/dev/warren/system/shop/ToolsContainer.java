package dev.warren.system.shop;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import dev.warren.local.management.ManagementApi.QueueView;
import dev.warren.system.topology.SavedListeners;
import dev.warren.system.topology.SystemTopology;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The view from the one-off container {@code tools}, which reaches the others by name and has no Docker socket. */
public final class ToolsContainer extends Containers implements DeadLetterSource {

    private static final String SECRETS = "WARREN_TOOLS_SECRETS";
    private static final String SHOP_URL = "WARREN_TOOLS_SHOP_URL";
    /** Only the production deployment sets it. */
    private static final String ADDED_SERVICES = "WARREN_TOOLS_ADDED_SERVICES";

    private static final String TOKEN_FILE = "WARREN_TOKEN_FILE";

    /** The syntax of RFC 6750. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private final Map<String, String> environment;
    private final Path secrets;

    private ToolsContainer(Map<String, String> environment, Path secrets) {
        this.environment = environment;
        this.secrets = secrets;
    }

    /** Returns empty outside the container. */
    public static Optional<ToolsContainer> current() {
        return of(System.getenv());
    }

    static Optional<ToolsContainer> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(SECRETS)).map(it -> new ToolsContainer(environment, Path.of(it)));
    }

    /** Returns whether a command works here. The others need a checkout, or the processes of {@code ./warren up}. */
    public boolean offers(String command) {
        return switch (command) {
            case "after-restore",
                    "check",
                    "dead-letters",
                    "emails",
                    "gaps",
                    "help",
                    "listener",
                    "orders",
                    "prices",
                    "reconcile",
                    "replay",
                    "token" -> true;
            // A live shop must not get sample orders, and only it mounts the live settings for writing.
            case "demo" -> !isProduction();
            case "settings" -> isProduction();
            default -> false;
        };
    }

    private boolean isProduction() {
        return environment.containsKey(ADDED_SERVICES);
    }

    /** Returns empty if the services accept the tokens that these commands sign. */
    public Optional<OperatorClient> operatorClient() {
        return OperatorClient.in(environment);
    }

    @Override
    String host(String container) {
        return container;
    }

    @Override
    int port(Service service) {
        return PORT;
    }

    @Override
    String secret(String path) {
        return new TextFile(secrets.resolve(path)).read();
    }

    Path savedListeners() {
        return secrets.resolve(SavedListeners.FILE);
    }

    @Override
    String composeCommand() {
        return isProduction() ? "deploy/production/shop compose" : "docker compose";
    }

    @Override
    public TokenSigner tokens() {
        String secret = environment.get("EDGE_SECURITY_SECRET");
        return secret == null ? super.tokens() : new TokenSigner(new SigningSecret(secret), Clock.systemUTC());
    }

    @Override
    String operatorToken() {
        String file = environment.getOrDefault(TOKEN_FILE, "");
        if (file.isEmpty()) {
            return operatorClient().map(OperatorClient::token).orElseGet(super::operatorToken);
        }
        String token = new TextFile(Path.of(file)).read();
        if (!TOKEN.matcher(token).matches()) {
            throw new LocalException(
                    "FILE_UNREADABLE",
                    "%s, which %s names, must contain only the token, on one line and without quotes or the word Bearer"
                            .formatted(file, TOKEN_FILE));
        }
        return token;
    }

    /** Returns the address of one of the shop's pages for a browser, which does not know the containers' names. */
    public URI forBrowser(URI page) {
        String shop = environment.get(SHOP_URL);
        return shop == null ? page : URI.create(shop + "/#" + page.getRawFragment());
    }

    @Override
    public List<Service> services() {
        String added = environment.get(ADDED_SERVICES);
        return added == null
                ? Service.ALL
                : Stream.concat(Service.ALL.stream(), AddedServiceReader.inSubfolders(Path.of(added)).stream())
                        .toList();
    }

    @Override
    List<Service> servicesWithTables() {
        return services().stream()
                .filter(it -> !it.isAdded() || letters(it).isPresent())
                .toList();
    }

    @Override
    public Optional<DeadLetterOperations> letters(Service service) {
        if (!service.isAdded()) {
            return Optional.of(DeadLetterClient.ofShop(url(service), Optional.of(operatorToken())));
        }
        return service.described().hasDatabase()
                ? StoredLetters.in(
                        database(service, secret("postgres/POSTGRES_PASSWORD")),
                        service.described().participant())
                : Optional.empty();
    }

    @Override
    public Map<String, Long> messages(List<String> queues) {
        return queues.isEmpty()
                ? Map.of()
                : admin().queues(SystemTopology.VHOST).stream()
                        .filter(queue -> queues.contains(queue.name()))
                        .collect(Collectors.toMap(QueueView::name, QueueView::messages));
    }
}
