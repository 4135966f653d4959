package dev.warren.system.production;

import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** Checks the operator's folder, and prints the generated Compose file. */
public final class Configure {

    private Configure() {}

    /** @param arguments the operator's folder, the folder of passwords, the tracked Compose file, and maybe "drill" */
    public static void main(String[] arguments) throws IOException {
        try {
            Path folder = Path.of(arguments[0]);
            Path secrets = Path.of(arguments[1]);
            String text = arguments.length > 3
                    ? drillFile(folder, secrets)
                    : composeFile(folder, secrets, Path.of(arguments[2]), System.err::println);
            System.out.write(text.getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (LocalException refused) {
            System.err.println(refused.getMessage());
            System.exit(1);
        }
    }

    /** The settings are not checked, because those of an older release may need upgrade steps before going live. */
    static String drillFile(Path folder, Path secrets) throws IOException {
        return GeneratedCompose.ofDrill(SettingsFile.read(folder.resolve("settings.conf")), new Passwords(secrets));
    }

    /** @throws LocalException {@code SETTINGS_INVALID}, or the refusal of an added service's description */
    static String composeFile(Path folder, Path secrets, Path tracked, Consumer<String> warnings) throws IOException {
        Map<String, Map<String, Object>> compose = new Yaml().load(Files.readString(tracked));
        List<Service> added = AddedServiceReader.inSubfolders(folder.resolve("services"));
        added.forEach(it -> requireDeployable(
                it, Objects.requireNonNull(compose.get("services")).keySet()));
        List<Service> services =
                Stream.concat(Service.ALL.stream(), added.stream()).toList();
        var settings = SettingsFile.read(folder.resolve("settings.conf"));
        SettingsRules.check(settings, services);
        warn(settings, warnings);

        var passwords = new Passwords(secrets);
        String text = new GeneratedCompose(
                        Objects.requireNonNull(compose.get("x-service")),
                        services,
                        folder.resolve("files"),
                        new ServiceVariables(settings, passwords),
                        new Monitoring(settings, passwords, folder.resolve("files/notification-service")))
                .text();
        passwords.deleteSigningSecretIfReplaced(settings);
        return text;
    }

    private static void requireDeployable(Service added, Set<String> containers) {
        Path folder = added.described().folder();
        if (containers.contains(added.label())) {
            throw new LocalException(
                    "NAME_TAKEN",
                    "%s is the name of one of the shop's containers. Choose another.".formatted(added.label()));
        }
        if (!folder.endsWith(added.label()) || !Files.exists(folder.resolve("Dockerfile"))) {
            throw new LocalException(
                    "BAD_DESCRIPTION",
                    "the folder %s must have the name of its service, %s, and contain a Dockerfile."
                            .formatted(folder, added.label()));
        }
    }

    private static void warn(SettingsFile settings, Consumer<String> warnings) {
        settings.values().forEach((name, value) -> {
            if (value.matches("\"[^\"]*\"|'[^']*'")) {
                warnings.accept("Warning: the quotes around the value of %s are part of that value.".formatted(name));
            }
        });
    }
}
