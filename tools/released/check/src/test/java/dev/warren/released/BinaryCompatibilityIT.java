package dev.warren.released;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@code api-COMMIT.jar} holds the classes of a release that services use, as that commit compiles them. */
class BinaryCompatibilityIT {

    private static final List<String> LIBRARIES = List.of(
            "library/core/target/warren-messaging",
            "library/micronaut/target/messaging",
            "library/micronaut-http/target/warren-micronaut",
            "events-schema/target/events-schema");

    /** Public for the engine's other packages, and called by no service: constructors of beans, and the engine's own steps. By number of parameters. */
    private static final List<String> OF_THE_ENGINE = List.of(
            "dev.warren.edge.feed.Feed [Feed/5]",
            "dev.warren.messaging.Messaging [Messaging/10]",
            "dev.warren.messaging.Occurrence [received/4, said/5]",
            "dev.warren.messaging.Participant [retryQueue/1]");

    static File[] releases() {
        return new File("src/test/resources").listFiles((folder, name) -> name.startsWith("api-"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void what_was_compiled_against_a_release_links_against_this_one(File release) {
        assertThat(broken(release, LIBRARIES)).isSubsetOf(OF_THE_ENGINE);
    }

    @Test
    void a_class_that_is_gone_would_be_found() {
        assertThat(broken(releases()[0], List.of(LIBRARIES.get(1)))).anyMatch(it -> it.contains("Decider"));
    }

    private static List<String> broken(File release, List<String> libraries) {
        var options = new JarArchiveComparatorOptions();
        options.getClassPathEntries().add(release.getPath());
        options.getClassPathEntries()
                .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        var today = libraries.stream()
                .map(name -> new JApiCmpArchive(new File("../../../%s.jar".formatted(name)), "today"))
                .toList();
        return new JarArchiveComparator(options)
                .compare(List.of(new JApiCmpArchive(release, "released")), today).stream()
                        .filter(type -> !type.isBinaryCompatible())
                        .map(BinaryCompatibilityIT::changes)
                        .toList();
    }

    private static String changes(JApiClass type) {
        var members = Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                .filter(member -> !member.isBinaryCompatible())
                .map(member -> member.getName() + "/" + member.getParameters().size())
                .toList();
        return type.getFullyQualifiedName() + " " + members;
    }
}
