package dev.warren.system.topology;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service as its folder describes it: by the {@link ServiceDescription} in its main class if Maven builds it like the
 * shop's services, and otherwise by a file {@code service.yml}.
 *
 * @param says event types that the catalogue does not know
 * @param run the command that starts it in its folder; null for a jar that Maven builds
 */
public record DescribedService(
        Path folder,
        Participant participant,
        Set<String> says,
        boolean hasDatabase,
        @Nullable String run) {

    private static final String FILE = "service.yml";
    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern MODULE = Pattern.compile("<module>\\s*(\\S+?)\\s*</module>");
    private static final Pattern MAIN_CLASS = Pattern.compile("<(?:exec\\.)?mainClass>\\s*([\\w.$]+)\\s*<");
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");
    private static final Pattern TYPE = Pattern.compile("[a-z][a-z0-9-]*(\\.[a-z0-9-]+)+\\.v[1-9][0-9]*");

    private static final Pattern HANDLER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,119}");
    private static final Pattern JAVA = Pattern.compile("(^|[\\s/])java\\s");
    private static final Pattern COMMAND = Pattern.compile("(?s).*\\S.*");

    /**
     * Returns whether it is built like the shop's services, and so has an inbox, an outbox and dead letters, and
     * registers itself.
     */
    @JsonIgnore
    public boolean isOfEngine() {
        return run == null;
    }

    /** Returns whether it may publish answers to approval requests. */
    @JsonIgnore
    public boolean isApprover() {
        return participant.exchanges().contains(ApprovalAnswers.EXCHANGE);
    }

    /** Its name, and the noun that its events begin with, in the plural. */
    public String database() {
        return databaseOf(participant);
    }

    public static String databaseOf(Participant participant) {
        return participant.noun().endsWith("s") ? participant.noun() : participant.noun() + "s";
    }

    /** Returns the services among a project's modules, in their order. A module that was never compiled is left out. */
    static List<DescribedService> modulesOf(Path project) {
        return MODULE.matcher(pom(project))
                .results()
                .map(module -> project.resolve(module.group(1)))
                .flatMap(folder -> constant(folder).map(it -> built(folder, it, Set.of())).stream())
                .toList();
    }

    /** Returns the services among the jars on the class path, in its order. An image has no POMs to find them in. */
    static List<DescribedService> onClassPath() {
        ClassLoader loader = DescribedService.class.getClassLoader();
        return loader.resources(JarFile.MANIFEST_NAME)
                .flatMap(manifest -> mainClass(manifest).stream())
                .filter(main -> main.startsWith("dev.warren."))
                .flatMap(main -> constant(main, loader, "the class path").stream())
                .map(it -> built(Path.of(it.name()), it, Set.of()))
                .toList();
    }

    private static Optional<String> mainClass(URL manifest) {
        try (var bytes = manifest.openStream()) {
            return Optional.ofNullable(new Manifest(bytes).getMainAttributes().getValue(Attributes.Name.MAIN_CLASS));
        } catch (IOException e) {
            throw new UncheckedIOException(manifest + " cannot be read", e);
        }
    }

    private static DescribedService built(Path folder, Participant participant, Set<String> says) {
        return new DescribedService(folder, participant, says, true, null);
    }

    /**
     * Reads the description of an added service.
     *
     * @throws LocalException {@code NO_SERVICE}, {@code NOT_BUILT}, {@code BAD_DESCRIPTION} or {@code RETIRED_EVENT}
     */
    public static DescribedService in(Path folder) {
        DescribedService service = read(folder);
        FreeOrderBindings.check(service);
        return service;
    }

    private static DescribedService read(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new LocalException(
                    "NO_SERVICE", "there is no folder " + folder + ". Specify the folder that contains the service.");
        }
        Path file = folder.resolve(FILE);
        Keys keys = Files.exists(file) ? Keys.in(file) : Keys.NONE;
        if (keys.run() != null) {
            return keys.described(folder);
        }
        if (!Files.exists(folder.resolve("pom.xml"))) {
            throw new LocalException(
                    "NO_SERVICE",
                    folder + " has neither a pom.xml nor a " + FILE
                            + " with a run command. Create the file, for example:\n" + Keys.EXAMPLE);
        }
        if (!Files.isDirectory(folder.resolve("target/classes"))) {
            throw new LocalException(
                    "NOT_BUILT", folder + " has not been built. Run: mvn -f " + folder + " package -DskipTests");
        }
        return constant(folder)
                .map(it -> keys.withConstant(folder, it))
                .orElseThrow(() -> new LocalException(
                        "NO_SERVICE",
                        ("the <mainClass> of %s/pom.xml has no static field of type ServiceDescription. Add"
                                        + " one, or describe the service in %s, for example:%n%s")
                                .formatted(folder, FILE, Keys.EXAMPLE)));
    }

    /**
     * Returns the command under the key {@code build}, which can be read before anything is built.
     *
     * @throws LocalException {@code BAD_DESCRIPTION}
     */
    public static Optional<String> buildCommand(Path folder) {
        Path file = folder.resolve(FILE);
        return Files.exists(file)
                ? Optional.ofNullable(Keys.in(file).build()).filter(it -> !it.isBlank())
                : Optional.empty();
    }

    /**
     * Returns the service if its {@code service.yml} describes it completely, so that a build cannot change it.
     *
     * @throws LocalException {@code BAD_DESCRIPTION}
     */
    public static Optional<DescribedService> beforeBuild(Path folder) {
        Path file = folder.resolve(FILE);
        return Optional.of(Files.exists(file) ? Keys.in(file) : Keys.NONE)
                .filter(keys -> keys.run() != null)
                .map(keys -> keys.described(folder));
    }

    /** Returns whether it probably runs in a JVM. Its command may be a script. */
    @JsonIgnore
    public boolean isJava() {
        return run == null
                || JAVA.matcher(run).find()
                || Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                        .map(folder::resolve)
                        .anyMatch(Files::exists);
    }

    private static String pom(Path folder) {
        Path pom = folder.resolve("pom.xml");
        try {
            return Files.exists(pom) ? COMMENT.matcher(Files.readString(pom)).replaceAll("") : "";
        } catch (IOException e) {
            throw new UncheckedIOException(pom + " cannot be read", e);
        }
    }

    /** The participant of the program in a folder, if it is a service that was compiled. */
    private static Optional<Participant> constant(Path folder) {
        Matcher main = MAIN_CLASS.matcher(pom(folder));
        if (!main.find()) {
            return Optional.empty();
        }
        try (var loader = new ServiceClasses(folder)) {
            return constant(main.group(1), loader, folder.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(folder + " cannot be read", e);
        }
    }

    private static Optional<Participant> constant(String mainClass, ClassLoader loader, String place) {
        try {
            for (Field field : Class.forName(mainClass, false, loader).getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (field.getType().equals(ServiceDescription.class)) {
                    field.setAccessible(true);
                    return Optional.of(((ServiceDescription) field.get(null)).participant());
                }
                if (field.getType().getName().matches("dev\\.warren\\..*\\.Participant")) {
                    throw new LocalException(
                            "BAD_DESCRIPTION",
                            ("%s in %s describes its service by a Participant. Replace the field %s with a"
                                            + " ServiceDescription, as its Javadoc describes")
                                    .formatted(mainClass, place, field.getName()));
                }
            }
            return Optional.empty();
        } catch (ClassNotFoundException notCompiled) {
            return Optional.empty();
        } catch (IllegalAccessException | LinkageError e) {
            throw new LocalException(
                    "BAD_DESCRIPTION",
                    "the ServiceDescription of %s in %s cannot be read: %s"
                            .formatted(mainClass, place, Objects.requireNonNullElse(e.getCause(), e)),
                    e);
        }
    }

    /** The keys of {@code service.yml}. A missing one is null. */
    private record Keys(
            @Nullable String name,
            @Nullable String noun,
            Set<String> consumes,
            Map<String, Set<String>> handlers,
            Set<String> publishes,
            Set<String> answers,
            boolean database,
            @Nullable String build,
            @Nullable String run) {

        private static final ObjectMapper YAML =
                new YAMLMapper().enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY);

        static final Keys NONE = new Keys(null, null, Set.of(), Map.of(), Set.of(), Set.of(), false, null, null);

        static final String EXAMPLE = """
                name: points-service
                noun: points
                consumes: [order.confirmed.v1]
                publishes: [points.earned.v1]
                database: true
                run: python3 points.py""";

        Keys {
            consumes = Objects.requireNonNullElse(consumes, Set.of());
            handlers = Objects.requireNonNullElse(handlers, Map.of());
            answers = Objects.requireNonNullElse(answers, Set.of());
            publishes = Objects.requireNonNullElse(publishes, Set.of());
        }

        static Keys in(Path file) {
            try {
                // Only the key handlers is nested. Without it, careless indentation does no harm.
                String flat = new TextFile(file).read();
                return YAML.readValue(
                        flat.lines().anyMatch(it -> it.startsWith("handlers:"))
                                ? new TextFile(file).readIndented()
                                : flat,
                        Keys.class);
            } catch (UnrecognizedPropertyException e) {
                String known = Stream.of(Keys.class.getRecordComponents())
                        .map(RecordComponent::getName)
                        .collect(Collectors.joining(", "));
                throw bad(
                        file,
                        "supports the keys %s but contains the unknown key %s".formatted(known, e.getPropertyName()));
            } catch (JsonProcessingException e) {
                throw bad(file, "cannot be read: " + e.getOriginalMessage());
            }
        }

        private static LocalException bad(Path file, String why) {
            return new LocalException("BAD_DESCRIPTION", file + " " + why);
        }

        DescribedService withConstant(Path folder, Participant constant) {
            for (String type : publishes) {
                if (ApprovalAnswers.TYPES.contains(type) && !constant.publishes(type)) {
                    throw bad(
                            folder.resolve(FILE),
                            ("publishes %s, which its ServiceDescription would send to %s instead of %s. Declare the"
                                            + " event with the builder or a starter, and add the keys name, noun,"
                                            + " consumes and run, as the template stock does.")
                                    .formatted(type, constant.exchange(), ApprovalAnswers.EXCHANGE));
                }
            }
            return built(folder, constant, publishes);
        }

        DescribedService described(Path folder) {
            Path file = folder.resolve(FILE);
            String itsName = require(file, "a name", name, NAME, "points-service");
            String itsNoun = require(file, "an event prefix (the key noun)", noun, NAME, "points");
            Stream.concat(consumes.stream(), publishes.stream())
                    .forEach(type -> require(file, "event types", type, TYPE, "order.confirmed.v1"));
            answers.forEach(type -> require(file, "request types", type, TYPE, "points.lookup.v1"));
            var ownEvents = new HashSet<>(publishes);
            ownEvents.removeAll(ApprovalAnswers.TYPES);
            requireOwn(file, "publishes", ownEvents, itsNoun);
            requireOwn(file, "answers", answers, itsNoun);
            String command = require(file, "a run command", run, COMMAND, "python3 points.py");
            return new DescribedService(
                    folder,
                    withHandlers(file, new Participant(itsName, itsNoun, consumes, answers)),
                    publishes,
                    database,
                    command);
        }

        private Participant withHandlers(Path file, Participant service) {
            var queues = new HashMap<>(service.queues());
            var consumed = new HashSet<>(consumes);
            handlers.forEach((handler, listed) -> {
                Set<String> types = Objects.requireNonNullElse(listed, Set.of());
                types.forEach(type -> require(file, "event types", type, TYPE, "order.confirmed.v1"));
                queues.put(
                        service.handlerQueue(require(file, "handler names", handler, HANDLER, "saga.checkout")), types);
                consumed.addAll(types);
            });
            return new Participant(service.name(), service.noun(), consumed, answers, false, false, queues, routes());
        }

        /** A publication gives the service the permission to write to the exchange of its type. */
        private Routes routes() {
            return new Routes(
                    publishes.stream()
                            .filter(ApprovalAnswers.TYPES::contains)
                            .collect(Collectors.toMap(type -> type, type -> new Routes.Publication(null, null, true))),
                    List.of());
        }

        private static void requireOwn(Path file, String verb, Set<String> types, String noun) {
            for (String type : types) {
                if (!type.startsWith(noun + ".")) {
                    throw bad(
                            file,
                            "%s %s, but every type that it %s must begin with its event prefix (the key noun), %s"
                                    .formatted(verb, type, verb, noun));
                }
            }
        }

        private static String require(Path file, String what, @Nullable String value, Pattern pattern, String example) {
            if (value == null || !pattern.matcher(value).matches()) {
                throw bad(file, "must specify %s such as %s but has %s".formatted(what, example, value));
            }
            return value;
        }
    }
}
