package dev.warren.internal.saga;

import dev.warren.internal.decider.PostponedException;
import dev.warren.saga.SagaStatus;
import org.jspecify.annotations.Nullable;

/** Keeps this process from applying its definition to an instance that a newer one has written. Thread-safe. */
record NewerReleases(Programs programs, SagaServices services) {

    /** @throws PostponedException if the instance has to be left to a newer release */
    void requireOwn(StoredSaga saga) {
        String fingerprint = saga.details().stamp().definition();
        if (fingerprint == null
                || fingerprint.equals(
                        services.definitions().fingerprint(saga.key().saga()))) {
            return;
        }
        String reason = reasonToLeave(saga, services.definitions().other(fingerprint));
        if (reason != null) {
            String description =
                    "An instance of saga %s %s".formatted(saga.key().saga(), reason);
            services.stranded().left(fingerprint, description);
            throw new PostponedException(description);
        }
        if (saga.status().isActive()) {
            services.stranded().taken(fingerprint);
        }
    }

    /** @param writer null if an operator has deleted its definition, which gives up its steps but not its data */
    private @Nullable String reasonToLeave(StoredSaga saga, KnownDefinitions.@Nullable Other writer) {
        if (writer != null && !writer.isNewer()) {
            return null;
        }
        if (saga.state() instanceof UnreadableStateException e) {
            return e.getMessage();
        }
        if (writer != null && !services.definitions().isRolledBack(writer) && mayChange(saga, writer)) {
            return "was written by a newer release, and is left to its processes. To roll back, restart this one";
        }
        if (!saga.status().isActive()) {
            return null;
        }
        if (writer != null && !writer.unknownSteps().isEmpty()) {
            return writer.skippedSteps();
        }
        try {
            programs.get(saga.key().saga())
                    .requireNoLoss(
                            saga.details().data(),
                            DataFormat.parse(saga.details().progress()));
            return null;
        } catch (UnreadableStateException e) {
            return e.getMessage();
        }
    }

    /** An instance that has not started holds only early replies and updates. */
    private boolean mayChange(StoredSaga saga, KnownDefinitions.Other writer) {
        var program = programs.steps(saga.key().saga());
        if (program == null
                || saga.status() != SagaStatus.NOT_STARTED
                || !writer.unknownSteps().isEmpty()) {
            return true;
        }
        try {
            program.keptEvents.requireNoLoss(DataFormat.parse(saga.details().progress()));
            return false;
        } catch (UnreadableStateException losesAnEvent) {
            return true;
        }
    }
}
