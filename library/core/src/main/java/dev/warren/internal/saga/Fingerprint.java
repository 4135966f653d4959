package dev.warren.internal.saga;

import dev.warren.internal.codec.EventClass;
import dev.warren.messaging.Retries;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Identifies a definition by all that can be seen of it: everything but the code of its functions. */
final class Fingerprint {

    private static final int DIGITS = 18;

    private Fingerprint() {}

    /** The default counts as stated, so that releases up to format 13 do not apply their own default to new instances. */
    static KnownDefinitions.Own of(SagaModel<?> saga) {
        return of(saga, matchesByDefault(saga) ? ReplyMatching.BY_COMMAND : saga.replyMatching());
    }

    /** Returns whether the saga awaits replies to its commands, and does not say how to match them. */
    static boolean matchesByDefault(SagaModel<?> saga) {
        return saga.replyMatching() == null
                && saga.steps().stream()
                        .anyMatch(it -> it.actions().anyMatch(Step.Publish.class::isInstance)
                                && it.replies().findAny().isPresent());
    }

    /** @param matching replaces that of the definition */
    static KnownDefinitions.Own of(SagaModel<?> saga, @Nullable ReplyMatching matching) {
        var former = new TreeSet<>(saga.removedSteps());
        former.addAll(saga.renamedSteps().keySet());
        return new KnownDefinitions.Own(
                saga.name(),
                hash(
                        saga.name(),
                        fields(saga.type()),
                        saga.dataMigrations().keySet(),
                        saga.stages().stream()
                                .map(stage -> stage.stream()
                                        .map(Fingerprint::describe)
                                        .toList())
                                .toList(),
                        names(saga.consumed()),
                        names(saga.published()),
                        former,
                        saga.retention() + newerFeatures(saga, matching)),
                saga.steps().stream().map(Step::name).toList(),
                former);
    }

    static KnownDefinitions.Own of(DeciderDefinition.Model<?, ?, ?> saga) {
        String fingerprint = hash(
                saga.name(),
                fields(saga.type()),
                saga.dataMigrations().keySet(),
                names(saga.consumed()),
                names(saga.published()));
        return new KnownDefinitions.Own(saga.name(), fingerprint, List.of(), Set.of());
    }

    /** Empty for a definition without these features, so that it keeps the fingerprint that is stored. */
    private static String newerFeatures(SagaModel<?> saga, @Nullable ReplyMatching matching) {
        var features = new TreeSet<String>();
        saga.updateSteps().forEach((event, steps) -> features.add(event.getSimpleName() + new TreeSet<>(steps)));
        saga.updates().keySet().stream()
                .filter(saga.starts()::containsKey)
                .forEach(it -> features.add("starts and updates " + it.getSimpleName()));
        saga.steps().stream().filter(it -> it.flow().entry() != null).forEach(it -> features.add("when " + it.name()));
        saga.runsIfPassed().forEach((step, runs) -> features.add((runs ? "run " : "skip ") + step));
        Optional.ofNullable(matching).ifPresent(it -> features.add("replies " + it));
        return String.join("", features);
    }

    private static String describe(Step<?> step) {
        var compensation = step.compensation();
        return Arrays.asList(
                        step.name(),
                        step.condition() != null,
                        step.actions().map(Step.Action::label).toList(),
                        names(step.replies().toList()),
                        step.timeout(),
                        new TreeSet<>(step.flow().traits()),
                        step.describe(),
                        step.flow().loop(),
                        step.flow().onTimeout() != null,
                        step.flow().reminders().stream()
                                .map(it -> it.after() + it.type().getSimpleName())
                                .toList(),
                        delays(step.retries()),
                        compensation == null ? null : delays(compensation.retries()))
                .toString();
    }

    private static List<Duration> delays(Retries retries) {
        Retries withoutJitter = retries.limit(Integer.MAX_VALUE);
        return LongStream.iterate(1, it -> it + 1)
                .mapToObj(withoutJitter::delayAfter)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Without the names of the classes, which are not stored. */
    private static List<String> fields(Class<?> data) {
        return new EventClass(data)
                .parts().stream()
                        .flatMap(part -> part.isEnum()
                                ? Stream.of(part.getEnumConstants()).map(it -> ((Enum<?>) it).name())
                                : EventClass.fields(part).map(Field::getName))
                        .sorted()
                        .toList();
    }

    private static List<String> names(List<Class<?>> events) {
        return events.stream().map(Class::getSimpleName).sorted().toList();
    }

    private static String hash(Object... parts) {
        byte[] text = Arrays.toString(parts).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(text).toString().substring(0, DIGITS);
    }
}
