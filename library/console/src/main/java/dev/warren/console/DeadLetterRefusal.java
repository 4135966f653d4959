package dev.warren.console;

import dev.warren.messaging.deadletters.RefusedException;
import org.jetbrains.annotations.ApiStatus;

/** The HTTP status and the error code of a refused action, for the console's routes and the shop's. */
@ApiStatus.Internal
public record DeadLetterRefusal(int status, String code) {

    public static DeadLetterRefusal of(RefusedException refused) {
        return switch (refused.reason()) {
            case NO_SUCH_DEAD_LETTER, NO_SUCH_REDRIVE -> new DeadLetterRefusal(404, "NOT_FOUND");
            case NOT_PARKED, CHANGED_MEANWHILE, OLDER_THAN_INBOX, INCOMPLETE, ALIKE, REDRIVE_RUNNING ->
                new DeadLetterRefusal(409, refused.reason().name());
        };
    }
}
