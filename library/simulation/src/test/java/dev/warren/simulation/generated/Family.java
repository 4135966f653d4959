package dev.warren.simulation.generated;

import dev.warren.WarrenBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sagas that use the same keys and events, so each also receives the replies to the others. A family loads its own
 * copies of the {@link Notes}, because otherwise every reply would go to the queue of every saga.
 */
final class Family extends ClassLoader {

    final List<Plan> plans;
    private final Map<String, Class<? extends Note>> used = new ConcurrentHashMap<>();

    Family(List<Plan> plans) {
        super(Family.class.getClassLoader());
        this.plans = plans;
    }

    boolean has(Feature construct) {
        return plans.stream().anyMatch(it -> it.features(it.stages().size()).contains(construct));
    }

    /** @param name of a record in {@link Notes} */
    Class<? extends Note> type(String name) {
        return used.computeIfAbsent(
                name, it -> copy(Notes.class.getName() + "$" + it).asSubclass(Note.class));
    }

    Note note(String name, String key, String value) {
        try {
            var constructor = type(name).getDeclaredConstructor(String.class, String.class);
            constructor.setAccessible(true);
            return constructor.newInstance(key, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Names the events that the definitions have used so far, and returns their classes. */
    Class<?>[] declare(WarrenBuilder service, Release<?> release) {
        var events = new HashMap<>(used);
        if (events.keySet().removeIf(it -> it.endsWith("Bid"))) {
            events.put("Bid", type(release.bid()));
        }
        events.forEach((name, type) -> service.event(
                type, "partner.%s-%s.v1".formatted(plans.getFirst().name(), name.toLowerCase(Locale.ROOT)), event -> {
                    if (name.equals("Revised")) {
                        event.ordered();
                    }
                }));
        return events.values().toArray(Class<?>[]::new);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(Notes.class.getName()) ? copy(name) : super.loadClass(name, resolve);
    }

    private synchronized Class<?> copy(String name) {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] code = file.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
