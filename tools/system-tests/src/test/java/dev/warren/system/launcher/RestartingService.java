package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.PropertySource.Origin;
import io.micronaut.context.env.PropertySource.PropertyConvention;
import io.micronaut.runtime.Micronaut;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The main class of a JVM of {@link WarmShop}. One byte of input starts the service with the environment variables in a
 * file. The next byte stops it, which it confirms by deleting the file.
 */
public final class RestartingService {
    private RestartingService() {}

    /** @param arguments the service's main class and the file */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[1]);
        while (System.in.read() >= 0) {
            Map<String, Object> variables =
                    new ObjectMapper().readerForMapOf(String.class).readValue(file.toFile());
            var service = Micronaut.build(new String[0])
                    .mainClass(Class.forName(arguments[0]))
                    .propertySources(PropertySource.of(
                            "variables", variables, PropertyConvention.ENVIRONMENT_VARIABLE, Origin.of(arguments[1])))
                    .start();
            System.in.read();
            service.close();
            Files.delete(file);
        }
        System.exit(0);
    }
}
