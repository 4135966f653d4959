package dev.warren.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestTool;
import dev.warren.local.internal.system.Command;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the bundle of {@code ./warren release} against https://central.sonatype.org/publish/requirements.
 *
 * <p>With {@code -Dwarren.long=true}, the release compiles its own classes.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ReleaseIT {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final String VERSION = "9.8.7-rc1";
    private static final String KEY = "release@example.org";
    private static final String PASSPHRASE = "for this test only";
    private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");

    /** Only the full run has built every published module. */
    private static final boolean REUSES_CLASSES =
            Boolean.getBoolean("warren.test.examples") && !Boolean.getBoolean("warren.long");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void build_a_release_with_a_new_key() throws IOException {
        TestTool.GPG.orLeaveOut();
        Files.createDirectory(folder.resolve("keys"));
        // By default, the agent hashes the passphrase for a third of a second for each signature.
        Files.writeString(folder.resolve("keys/gpg-agent.conf"), "s2k-count 65536\n");
        succeed("gpg", "--batch", "--passphrase", PASSPHRASE, "--quick-generate-key", KEY, "ed25519", "sign");
        // Nothing in the build can time out, so it takes only the processor time that the other tests leave.
        succeed(
                "nice",
                "-n",
                "19",
                PROJECT + "/warren",
                "release",
                VERSION,
                "--key",
                KEY,
                "--to",
                release().toString());
        try (var zip = new ZipFile(
                release().resolve("warren-" + VERSION + "-bundle.zip").toFile())) {
            for (ZipEntry entry : zip.stream().filter(it -> !it.isDirectory()).toList()) {
                Path file = bundle().resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
    }

    @AfterAll
    static void stop_the_agent() {
        if (TestTool.GPG.find().isPresent()) {
            succeed("gpgconf", "--kill", "all");
        }
    }

    static List<Pom> modules() {
        var root = new Pom(PROJECT.resolve("pom.xml"));
        return Stream.concat(
                        Stream.of(root),
                        root.all("modules/module").stream().map(it -> new Pom(PROJECT.resolve(it + "/pom.xml"))))
                .toList();
    }

    static List<String> artifacts() {
        return modules().stream().map(Pom::artifactId).toList();
    }

    static List<String> jars() {
        return modules().stream().filter(Pom::hasJar).map(Pom::artifactId).toList();
    }

    @Test
    void the_bundle_has_the_layout_of_a_repository_and_only_the_published_modules() throws IOException {
        String layout =
                "dev/warren/(%s)/%s/\\1-%2$s(\\.pom|(-sources|-javadoc)?\\.jar|-cyclonedx\\.json)(\\.asc|\\.md5|\\.sha1)?"
                        .formatted(String.join("|", artifacts()), Pattern.quote(VERSION));

        assertThat(files()).isNotEmpty().allSatisfy(file -> {
            assertThat(bundle().relativize(file).toString()).matches(layout);
            assertThat(release().resolve("repository").resolve(bundle().relativize(file)))
                    .hasSameBinaryContentAs(file);
        });
    }

    @Test
    void every_file_has_a_valid_signature_and_valid_checksums() throws IOException {
        assertThat(files())
                .filteredOn(file -> !file.toString().matches(".*\\.(asc|md5|sha1)"))
                .isNotEmpty()
                .allSatisfy(file -> {
                    assertThat(Path.of(file + ".md5")).hasContent(checksum("MD5", file));
                    assertThat(Path.of(file + ".sha1")).hasContent(checksum("SHA-1", file));
                    succeed("gpg", "--verify", file + ".asc", file.toString());
                });
    }

    @ParameterizedTest
    @MethodSource("artifacts")
    void a_pom_has_the_required_metadata_and_refers_only_to_releases(String artifact) {
        Pom pom = published(artifact);

        assertThat(pom.artifactId()).isEqualTo(artifact);
        assertThat(pom.text("version | parent/version")).isEqualTo(VERSION);
        assertThat(pom.text("groupId | parent/groupId")).isEqualTo("dev.warren");
        assertThat(pom.text("name")).isNotBlank();
        assertThat(pom.text("description")).isNotBlank();
        assertThat(List.of(
                        "url",
                        "licenses/license/name",
                        "licenses/license/url",
                        "developers/developer/name",
                        "scm/connection",
                        "scm/developerConnection",
                        "scm/url"))
                .allSatisfy(element ->
                        assertThat(inherited(pom, element)).as(element).isNotBlank());
        assertThat(pom.file()).content().doesNotContain("SNAPSHOT");
        assertThat(pom.all("dependencies/dependency[groupId='dev.warren']/artifactId"))
                .isSubsetOf(artifacts());
    }

    /** Maven silently leaves out resources whose folder is missing from the copy that the release is built in. */
    @Test
    void a_jar_has_the_same_resources_as_the_one_that_is_tested() {
        List<Path> tested = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> jar.startsWith(PROJECT) && jars().contains(artifactOf(jar)))
                .toList();

        assertThat(tested).map(ReleaseIT::artifactOf).contains("warren-messaging", "warren-testkit");
        assertThat(tested)
                .allSatisfy(
                        jar -> assertThat(resources(published(artifactOf(jar)).sibling(".jar")))
                                .containsExactlyInAnyOrderElementsOf(resources(jar)));
    }

    @ParameterizedTest
    @MethodSource("jars")
    void a_jar_has_the_source_of_every_class(String artifact) throws IOException {
        Pom pom = published(artifact);
        // Nested classes and those that Micronaut generates have a dollar sign.
        List<String> sources = entries(pom.sibling(".jar")).stream()
                .filter(it -> it.endsWith(".class") && !it.contains("$"))
                .map(it -> it.replaceFirst("class$", "java"))
                .toList();

        assertThat(entries(pom.sibling("-sources.jar"))).contains("pom.xml").containsAll(sources);
        assertThat(entries(pom.sibling("-sources.jar")))
                .filteredOn(it -> it.endsWith(".java") && !it.endsWith("package-info.java"))
                .as("sources that must have a class")
                .isSubsetOf(sources);
    }

    @ParameterizedTest
    @MethodSource("jars")
    void a_jar_has_the_javadoc_of_its_api_and_of_no_internal_type(String artifact) throws IOException {
        Pom pom = published(artifact);
        var api = new ArrayList<String>();
        try (var sources = new ZipFile(pom.sibling("-sources.jar").toFile())) {
            for (ZipEntry source : sources.stream()
                    .filter(it -> it.getName().matches(".*/\\w+\\.java"))
                    .toList()) {
                String page = source.getName().replaceFirst("java$", "html");
                if (!page.contains("/internal/")
                        && PUBLIC_TYPE
                                .matcher(new String(
                                        sources.getInputStream(source).readAllBytes(), StandardCharsets.UTF_8))
                                .find()) {
                    api.add(page);
                }
            }
        }

        assertThat(entries(pom.sibling("-javadoc.jar")))
                .contains("index.html")
                .containsAll(api)
                .noneMatch(it -> it.contains("/internal/"));
    }

    @Test
    void the_bom_manages_every_jar_and_nothing_else() {
        Pom bom = published("warren-bom");

        assertThat(bom.all("parent | profiles | dependencies/dependency")).isEmpty();
        assertThat(bom.all("dependencyManagement//groupId")).containsOnly("dev.warren");
        assertThat(bom.all("dependencyManagement//version")).containsOnly("${project.version}");
        assertThat(bom.all("dependencyManagement//artifactId")).containsExactlyInAnyOrderElementsOf(jars());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --key release@example.org      | BAD_VERSION
            v1.2.3                         | BAD_VERSION
            1.2.3-SNAPSHOT                 | BAD_VERSION
            1.2.3 1.2.4                    | BAD_OPTION
            1.2.3 --key                    | BAD_OPTION
            1.2.3 --key other@example.org  | NO_SIGNING_KEY
            1.2.3 --to src                 | RELEASE_EXISTS
            """)
    void a_mistake_is_refused_before_the_build(String arguments, String code) {
        var outcome = run(Stream.concat(Stream.of(PROJECT + "/warren", "release"), Stream.of(arguments.split(" ")))
                .toArray(String[]::new));

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.tail()).contains(code + ": ").doesNotContain("building");
    }

    private static String inherited(Pom pom, String element) {
        String parent = pom.text("parent/artifactId");
        return pom.text(element).isEmpty() && !parent.isEmpty()
                ? inherited(published(parent), element)
                : pom.text(element);
    }

    private static Pom published(String artifact) {
        return new Pom(bundle().resolve("dev/warren/%s/%s/%1$s-%2$s.pom".formatted(artifact, VERSION)));
    }

    private static Path release() {
        return folder.resolve("the release");
    }

    private static Path bundle() {
        return folder.resolve("bundle");
    }

    private static List<Path> files() throws IOException {
        try (var files = Files.walk(bundle())) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static List<String> entries(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private static List<String> resources(Path jar) throws IOException {
        return entries(jar).stream()
                .filter(it -> !it.endsWith("/") && !it.endsWith(".class"))
                .toList();
    }

    private static String artifactOf(Path jar) {
        return jar.getFileName().toString().replaceFirst("\\.jar$", "");
    }

    private static String checksum(String algorithm, Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
    }

    private static void succeed(String... words) {
        Command.Outcome outcome = run(words);
        assertThat(outcome.succeeded())
                .as("%s", String.join("\n", outcome.lines()))
                .isTrue();
    }

    private static Command.Outcome run(String... words) {
        return new Command(
                        List.of(words),
                        Map.of(
                                "GNUPGHOME",
                                folder.resolve("keys").toString(),
                                "MAVEN_GPG_PASSPHRASE",
                                PASSPHRASE,
                                "WARREN_TEST_REUSE_CLASSES",
                                Boolean.toString(REUSES_CLASSES)))
                .run();
    }
}
