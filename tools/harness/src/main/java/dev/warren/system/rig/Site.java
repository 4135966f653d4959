package dev.warren.system.rig;

import dev.warren.local.internal.servers.TestFolders;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The folders and settings of a rig. Immutable.
 *
 * @param project the folder with the modules that Maven has built
 * @param folder everything that the rig writes; emptied when it is set up
 * @param programs where PostgreSQL's programs are unpacked; outlives the rig
 * @param environment settings for every service, on top of the rig's own
 * @param guests the added services
 */
public record Site(
        Path project, Path folder, Path programs, Map<String, String> environment, List<DescribedService> guests) {

    public Site(Path project, Path folder, Path programs, Map<String, String> environment) {
        this(project, folder, programs, environment, List.of());
    }

    List<DescribedService> services() {
        return Stream.concat(SystemTopology.SERVICES.stream(), guests.stream()).toList();
    }

    /** The site of a test of this module. */
    public static Site ofTest(String name) {
        return new Site(
                Path.of("../..").toAbsolutePath().normalize(),
                Path.of("target", "rig", name).toAbsolutePath(),
                TestFolders.postgresPrograms(),
                Map.of());
    }

    /** The same with more settings. */
    public Site with(Map<String, String> more) {
        var all = new HashMap<>(environment);
        all.putAll(more);
        return new Site(project, folder, programs, Map.copyOf(all), guests);
    }

    /** Uses the fake Stripe server if it is wanted, with a short timeout for the customer's authentication. */
    public Site withStripe(boolean isWanted) {
        return isWanted ? with(Map.of("PAYMENTS_PROVIDER", "stripe", "PAYMENTS_PROVIDER_CUSTOMER_WAIT", "5s")) : this;
    }

    /** What one start of a service has besides: JVM flags such as {@code -Dwarren.fail-point=…}, and environment. */
    public record Extras(List<String> jvmFlags, Map<String, String> environment) {
        public static final Extras NONE = new Extras(List.of(), Map.of());

        public static Extras flags(String... jvmFlags) {
            return new Extras(List.of(jvmFlags), Map.of());
        }
    }
}
