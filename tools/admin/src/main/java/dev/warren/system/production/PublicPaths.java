package dev.warren.system.production;

import dev.warren.system.shop.Service;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths that the operator adds to Caddy's allow list. */
public final class PublicPaths {

    static final String SETTING = "SHOP_PUBLIC_PATHS";

    private static final String PATH = "(/|(/([A-Za-z0-9_~.-]++|\\*(?!\\*)))++(/\\*\\*)?|/\\*\\*)";
    static final String SYNTAX = PATH + "( +" + PATH + ")*";

    private PublicPaths() {}

    static String rows(SettingsFile settings, List<Service> services) {
        return services.stream()
                .map(Service::label)
                .flatMap(service ->
                        settings.find(service + "." + SETTING).stream().map(paths -> rows(service, paths)))
                .collect(Collectors.joining());
    }

    /** Returns a row of the Caddyfile's {@code map} for each path. */
    public static String rows(String service, String paths) {
        return Stream.of(paths.split(" +"))
                .map(path -> path.replace(".", "[.]").replace("*", "[^/]+").replace("/[^/]+[^/]+", "(/.*)?"))
                .map(pattern -> "~^%s$ %s:8080\n".formatted(pattern, service))
                .collect(Collectors.joining());
    }
}
