package dev.warren.console;

import com.sun.net.httpserver.HttpHandler;
import dev.warren.Warren;
import java.io.IOException;
import java.security.Principal;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A web page on which operators inspect and repair a service. Immutable and thread-safe.
 *
 * {@snippet :
 * ConsoleServer console = WarrenConsole.of(warren).listen(8000); // http://localhost:8000/
 * }
 *
 * <p>On the application's own server, a request needs a signed-in user with a {@linkplain #roles role}, whatever its
 * address. Only {@link #listen} serves the console without a login.
 *
 * @since 0.1.0
 */
public final class WarrenConsole {

    /** The default role for reading. */
    public static final String READ_ROLE = "WARREN_READ";

    /** The default role for reading and changing. */
    public static final String CHANGE_ROLE = "WARREN_CHANGE";

    static final String API_PATH = "/api/";

    private final Api api;
    private final Access access;

    private WarrenConsole(Api api, Access access) {
        this.api = api;
        this.access = access;
    }

    /** Returns a console for a running service. It serves nothing until it is mounted. */
    public static WarrenConsole of(Warren warren) {
        warren.operations(); // starts to build the index
        return of(() -> warren);
    }

    /**
     * Returns a console that asks for the service at each request, because a framework may restart it.
     *
     * @hidden
     */
    public static WarrenConsole of(Supplier<Warren> warren) {
        return of(warren, null);
    }

    /**
     * Like {@link #of(Supplier)}, with a route for spans.
     *
     * @hidden
     */
    public static WarrenConsole of(Supplier<Warren> warren, @Nullable SpanSource spans) {
        return of(warren, spans, System.getenv());
    }

    /**
     * Like {@link #of(Supplier, SpanSource)}, with the environment variables that a shop sets.
     *
     * @hidden
     */
    public static WarrenConsole of(
            Supplier<Warren> warren, @Nullable SpanSource spans, Map<String, String> environment) {
        return new WarrenConsole(
                new Api(warren, spans),
                new Access(
                        READ_ROLE, CHANGE_ROLE, false, SecuredShop.of(environment), DevelopmentToken.of(environment)));
    }

    /**
     * Returns a copy that requires other roles from authenticated users. The role for changing includes reading.
     *
     * @throws IllegalArgumentException if a role is blank
     */
    public WarrenConsole roles(String read, String change) {
        if (read.isBlank() || change.isBlank()) {
            throw new IllegalArgumentException(
                    "The console's roles must not be blank but were \"%s\" and \"%s\"".formatted(read, change));
        }
        return new WarrenConsole(api, new Access(read, change, access.readOnly(), access.shop(), access.token()));
    }

    /** Returns a copy that refuses all changes, or allows them. The default is to allow them. */
    public WarrenConsole readOnly(boolean readOnly) {
        return new WarrenConsole(
                api, new Access(access.readRole(), access.changeRole(), readOnly, access.shop(), access.token()));
    }

    /**
     * Starts a server on the loopback interface, without authentication. The caller closes it. In a secured shop, which
     * sets the environment variable {@code MICRONAUT_SECURITY_ENABLED}, this server admits no user.
     *
     * @param port 0 for any free port
     * @throws IOException if the port is in use
     */
    public ConsoleServer listen(int port) throws IOException {
        return new ConsoleServer(new JdkHandler(this, access.shop() == null ? LocalUser::of : exchange -> null), port);
    }

    /**
     * Returns a handler for a context of the application's own JDK server, at any path. The user is the one that the
     * context's {@link com.sun.net.httpserver.Authenticator} has accepted. Without one, requests are refused. The
     * handler blocks on the database.
     *
     * @param hasRole returns whether a user has a role
     */
    public HttpHandler handler(BiPredicate<Principal, String> hasRole) {
        return new JdkHandler(this, exchange -> {
            var user = exchange.getPrincipal();
            return user == null ? null : new ConsoleRequest.User(user.getUsername(), role -> hasRole.test(user, role));
        });
    }

    /**
     * Answers a request that an adapter has translated. Blocks on the database.
     *
     * @hidden
     */
    public ConsoleResponse handle(ConsoleRequest request) {
        DevelopmentToken token = access.token();
        ConsoleResponse signedIn = token == null ? null : token.signIn(request);
        if (signedIn != null) {
            return signedIn;
        }
        try {
            Access.Operator operator = access.admit(request);
            if (!request.path().startsWith(API_PATH)) {
                return Assets.serve(request);
            }
            access.checkCall(request, operator);
            return api.call(request, request.path().substring(API_PATH.length()), operator);
        } catch (Problem problem) {
            return problem.response();
        }
    }

    /**
     * Returns the spans for the property {@code warren.console.spans}.
     *
     * @hidden
     */
    public static SpanSource recentSpans() {
        try {
            Class.forName("io.opentelemetry.sdk.trace.SdkTracerProvider");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "warren.console.spans=true needs the dependency io.opentelemetry:opentelemetry-sdk-trace", e);
        }
        return new RecentSpans();
    }

    /**
     * Checks the property {@code warren.console.path}.
     *
     * @hidden
     */
    public static String checkedPath(String path) {
        if (!path.matches("(/[\\w-]+)+")) {
            throw new IllegalArgumentException(
                    "warren.console.path must look like /warren or /admin/messaging but was \"%s\"".formatted(path));
        }
        return path;
    }
}
