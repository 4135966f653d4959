package dev.warren;

import dev.warren.internal.codec.FrameworkHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The methods of {@link WarrenBuilder} that only the starters call. They are inherited, because they are released there. */
public abstract sealed class FrameworkHooks permits WarrenBuilder {
    final Description service;
    final EngineOptions engineOptions;
    final JsonDefaults jsonDefaults;

    FrameworkHooks(String name) {
        service = new Description(name);
        engineOptions = new EngineOptions(service);
        jsonDefaults = new JsonDefaults(service, engineOptions);
    }

    /**
     * Makes health report these queues of the application while they have messages but no consumer.
     *
     * @hidden
     */
    public void watchQueues(List<String> queues) {
        service.routing.watchedQueues.addAll(queues);
    }

    /**
     * Adds a framework's problem to the health details while it lasts.
     *
     * @hidden
     */
    public void healthDetail(String key, Supplier<Optional<String>> problem) {
        service.healthDetails.put(key, problem);
    }

    /**
     * Makes existing queues and exchanges use a framework's headers.
     *
     * @param types the class for each name that a received message may state as its type
     * @hidden
     */
    public void frameworkHeaders(Map<String, Class<?>> types, FrameworkHeaders sent) {
        service.routing.typeNames = new TypeNames(Map.copyOf(types));
        service.routing.frameworkHeaders = sent;
    }

    /**
     * Makes the start call {@link #useJsonOfFormat8} if the service's tables come from that format or an earlier one.
     *
     * @param advisedValue the value of {@code warren.json} that has the same effect, or null if the property is set
     * @hidden
     */
    public void keepEarlierJson(@Nullable String advisedValue) {
        jsonDefaults.followOrigin(advisedValue);
    }

    /**
     * Makes existing queues and exchanges work as in data format 8. Call it after the codec and the headers are set.
     *
     * @hidden
     */
    public void useJsonOfFormat8() {
        jsonDefaults.useFormat8();
    }

    /**
     * Returns the classes on existing queues and exchanges, unless the application's own codec converts them.
     *
     * @hidden
     */
    public List<Class<?>> plainJsonEvents() {
        var routes = service.participant().routes();
        return service.events().definitions().stream()
                .filter(it -> routes.hasSource(it.name()) || service.routing.destinations.containsKey(it.type()))
                .filter(it -> service.codec instanceof JacksonCodec)
                .<Class<?>>map(EventDefinition::type)
                .toList();
    }

    /**
     * Returns whether a broker is set.
     *
     * @hidden
     */
    public boolean hasBroker() {
        return engineOptions.broker != null;
    }

    /**
     * Lets a framework fail {@link Warren#awaitIdle} where its result would mislead a test.
     *
     * @hidden
     */
    public void beforeAwaitIdle(Runnable check) {
        service.beforeAwaitIdle = check;
    }

    /**
     * Refuses the event classes that {@link WarrenBuilder#start()} would refuse.
     *
     * @hidden
     */
    public void checkEventClasses() {
        jsonDefaults.requireChoice();
        service.check().requireReadableEvents();
    }
}
