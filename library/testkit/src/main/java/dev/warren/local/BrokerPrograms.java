package dev.warren.local;

import java.util.Optional;

/** What {@link EarlyStart} finds and installs on this machine. Tests override it, because they must not install anything. */
class BrokerPrograms {

    Optional<RabbitInstallation> find() {
        return RabbitInstallation.find();
    }

    RabbitInstallation install(BrokerData data) {
        return data.installation("Docker is unavailable", System.out::println);
    }

    boolean hasDocker() {
        return Docker.hindrance().isEmpty();
    }

    /** Returns whether Docker has the broker's image afterwards. */
    boolean pullImage() {
        return DockerCommand.ON_PATH.obtainImage(RabbitRelease.CURRENT.image(), System.out::println);
    }
}
