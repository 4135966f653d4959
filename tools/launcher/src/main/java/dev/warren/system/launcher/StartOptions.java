package dev.warren.system.launcher;

import dev.warren.system.shop.Service;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How {@code restart} starts some instances.
 *
 * @param edited the services whose code has changed
 * @param debugged the instances to which a debugger can attach
 * @param given the user's own option for those, or null
 */
public record StartOptions(
        Set<Service> edited,
        List<Instance> debugged,
        @Nullable Debugger given) {

    public static final StartOptions NONE = new StartOptions(Set.of(), List.of(), null);

    Optional<Debugger> debugger(Instance instance, State state) {
        if (!debugged.contains(instance)) {
            return Optional.empty();
        }
        // Only one process can listen on the given port.
        boolean usesGiven = given != null && (given.choosesFreePort() || instance.equals(debugged.getFirst()));
        return Optional.ofNullable(usesGiven ? given : Debugger.onLoopback(instance, state));
    }
}
