package dev.warren.system.launcher;

import java.net.URI;
import java.util.Optional;
import java.util.Set;

/** The login with which an unsecured system's page and commands reach the consoles of its added services. */
public record ConsoleToken(Home home) {

    public static final String VARIABLE = "WARREN_DEV_CONSOLE_TOKEN";

    /** The dot keeps it apart from the broker passwords, which are named after the services. */
    private static final String SECRET = "console.token";

    /** Generates the token at its first use. */
    String value() {
        return home.secret(SECRET);
    }

    /** Returns the Cookie header for a URL, or empty unless it is that of an added service of this system. */
    public Optional<String> cookieFor(URI url) {
        if (!home.hasSecret(SECRET) || !Set.of("localhost", "127.0.0.1").contains(String.valueOf(url.getHost()))) {
            return Optional.empty();
        }
        State state = StateFile.of(home).read();
        return state.all().stream()
                .filter(it -> it.isAdded() && state.ports().of(it) == url.getPort())
                .findAny()
                .map(it -> "warren-console=" + value());
    }
}
