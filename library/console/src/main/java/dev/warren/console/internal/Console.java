package dev.warren.console.internal;

import com.sun.net.httpserver.HttpHandler;
import dev.warren.Warren;
import dev.warren.internal.spi.Operations;
import java.security.Principal;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the requests for the console's page and its API, in any server. Immutable and thread-safe. */
public final class Console {

    public static final String READ_ROLE = "WARREN_READ";
    public static final String CHANGE_ROLE = "WARREN_CHANGE";
    static final String API_PATH = "/api/";

    private final Api api;
    private final Access access;

    private Console(Api api, Access access) {
        this.api = api;
        this.access = access;
    }

    /** Returns a console that asks for the service at each request, because a framework may restart it. */
    public static Console of(Supplier<Warren> warren) {
        return of(warren, null, System.getenv());
    }

    /** Like {@link #of(Supplier)}, with a route for spans, and the environment variables that a shop sets. */
    public static Console of(Supplier<Warren> warren, @Nullable SpanSource spans, Map<String, String> environment) {
        return new Console(
                new Api(warren, spans),
                new Access(
                        READ_ROLE, CHANGE_ROLE, false, SecuredShop.of(environment), DevelopmentToken.of(environment)));
    }

    /** Starts to build the search index before the first request needs it. */
    public static void prepare(Warren warren) {
        var unused = warren.unwrap(Operations.class);
    }

    public Console roles(String read, String change) {
        if (read.isBlank() || change.isBlank()) {
            throw new IllegalArgumentException(
                    "The console's roles must not be blank but were \"%s\" and \"%s\"".formatted(read, change));
        }
        return new Console(api, new Access(read, change, access.readOnly(), access.shop(), access.token()));
    }

    public Console readOnly(boolean readOnly) {
        return new Console(
                api, new Access(access.readRole(), access.changeRole(), readOnly, access.shop(), access.token()));
    }

    /** Returns the handler for a server on the loopback interface. It needs no login, and a secured shop closes it. */
    public HttpHandler localHandler() {
        return new JdkHandler(this, access.shop() == null ? LocalUser::of : exchange -> null);
    }

    /** Returns the handler for the users that the authenticator of a JDK server has accepted. */
    public HttpHandler handler(BiPredicate<Principal, String> hasRole) {
        return new JdkHandler(this, exchange -> {
            var user = exchange.getPrincipal();
            return user == null ? null : new ConsoleRequest.User(user.getUsername(), role -> hasRole.test(user, role));
        });
    }

    /** Answers a request that an adapter has translated. Blocks on the database. */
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

    /** Checks the property {@code warren.console.path}. */
    public static String checkedPath(String path) {
        if (!path.matches("(/[\\w-]+)+")) {
            throw new IllegalArgumentException(
                    "warren.console.path must look like /warren or /admin/messaging but was \"%s\"".formatted(path));
        }
        return path;
    }
}
