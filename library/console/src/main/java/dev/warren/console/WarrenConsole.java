package dev.warren.console;

import com.sun.net.httpserver.HttpHandler;
import dev.warren.Warren;
import dev.warren.console.internal.Console;
import java.io.IOException;
import java.security.Principal;
import java.util.function.BiPredicate;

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
    public static final String READ_ROLE = Console.READ_ROLE;

    /** The default role for reading and changing. */
    public static final String CHANGE_ROLE = Console.CHANGE_ROLE;

    private final Console console;

    private WarrenConsole(Console console) {
        this.console = console;
    }

    /** Returns a console for a running service. It serves nothing until it is mounted. */
    public static WarrenConsole of(Warren warren) {
        Console.prepare(warren);
        return new WarrenConsole(Console.of(() -> warren));
    }

    /**
     * Returns a copy that requires other roles from authenticated users. The role for changing includes reading.
     *
     * @throws IllegalArgumentException if a role is blank
     */
    public WarrenConsole roles(String read, String change) {
        return new WarrenConsole(console.roles(read, change));
    }

    /** Returns a copy that refuses all changes, or allows them. The default is to allow them. */
    public WarrenConsole readOnly(boolean readOnly) {
        return new WarrenConsole(console.readOnly(readOnly));
    }

    /**
     * Starts a server on the loopback interface, without authentication. The caller closes it. In a secured shop, which
     * sets the environment variable {@code MICRONAUT_SECURITY_ENABLED}, this server admits no user.
     *
     * @param port 0 for any free port
     * @throws IOException if the port is in use
     */
    public ConsoleServer listen(int port) throws IOException {
        return new ConsoleServer(console.localHandler(), port);
    }

    /**
     * Returns a handler for a context of the application's own JDK server, at any path. The user is the one that the
     * context's {@link com.sun.net.httpserver.Authenticator} has accepted. Without one, requests are refused. The
     * handler blocks on the database.
     *
     * @param hasRole returns whether a user has a role
     */
    public HttpHandler handler(BiPredicate<Principal, String> hasRole) {
        return console.handler(hasRole);
    }
}
