package dev.warren.internal.support;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Defines which events contain personal data, and which event requests its erasure. An event's subject identifies the
 * person. When a service publishes or consumes the erasure event, Warren deletes that person's dead letters. Immutable.
 *
 * @param erasedBy the type of the erasure event, in any version; if empty, nothing is erased
 * @param impersonal the types that contain no personal data; all other types, including unknown ones, are assumed to
 *     contain it
 */
public record Privacy(Optional<String> erasedBy, Set<String> impersonal, Scope scope) {

    /** Decides whether something that has a person's id is about that person. Thread-safe. */
    public interface Scope {

        /** For ids that nothing else has. */
        Scope EVERYTHING = new Scope() {};

        /** Returns the ids that the subject of an erasing event has in services that read it as another type. */
        default Set<UUID> aliases(Object erasingEvent) {
            return Set.of();
        }

        /** Returns the types that {@link #person} reads. */
        default Set<String> listedTypes() {
            return Set.of();
        }

        /** Reads the person with this service's class, because the publisher may have sent another subject. */
        default Optional<UUID> person(@Nullable String type, byte[] properties, byte[] body) {
            return Optional.empty();
        }

        /** Returns false if {@link #includesMessage} is false for every message of this type. */
        default boolean mayInclude(String type) {
            return true;
        }

        /**
         * Decides about a message that has the person's id as its subject or in its data.
         *
         * @param properties in AMQP's encoding
         */
        default boolean includesMessage(UUID person, @Nullable String type, byte[] properties, byte[] body) {
            return true;
        }

        /** Returns whether a message was published after the erasure, for an id that another person may have by then. */
        default boolean isOfNewOwner(UUID person, Instant erasedAt, byte[] properties, byte[] body) {
            return false;
        }

        /** Returns whether the handler is a saga that takes this type as a reply, an update or a cancellation. */
        default boolean continuesSaga(String handler, String type) {
            return false;
        }

        /** Returns whether the handler is a saga that is written as a decider. */
        default boolean isDecider(String handler) {
            return false;
        }

        /** Returns whether the service publishes an event, which is named without its version. */
        default boolean publishes(String event) {
            return false;
        }

        /** Returns whether the handler is a saga that this type can only start. */
        default boolean startsSaga(String handler, String type) {
            return false;
        }

        /** @param data the instance's JSON */
        default boolean includesSaga(UUID person, String saga, String key, @Nullable String data) {
            return true;
        }

        /** For an entry of the audit log, whose instance may be deleted. */
        default boolean includesAudit(UUID person, String saga, String key) {
            return true;
        }
    }

    /** Declares that no event contains personal data. */
    public static final Privacy NONE = new Privacy(Optional.empty(), Set.of());

    public Privacy {
        impersonal = Set.copyOf(impersonal);
    }

    /** Creates the definition for subjects that are UUIDs, which identify a person in every event. */
    public Privacy(Optional<String> erasedBy, Set<String> impersonal) {
        this(erasedBy, impersonal, Scope.EVERYTHING);
    }

    /** Returns whether events of this type contain no personal data. */
    public boolean isImpersonal(String type) {
        return erasedBy.isEmpty() || impersonal.contains(type);
    }

    /** Returns whether an erasure can delete a waiting event of this type. */
    public boolean mayErase(String type) {
        return !isImpersonal(type) && !endsWith(type) && scope.mayInclude(type);
    }

    /** Returns whether this type is a version of the erasure event. */
    public boolean endsWith(String type) {
        return erasedBy.filter(it -> Versions.unversioned(it).equals(Versions.unversioned(type)))
                .isPresent();
    }
}
