package dev.warren.local;

import java.util.Optional;

/** What {@link EarlyStart} finds and installs on this machine. Tests override it, because they must not install anything. */
class BrokerPrograms {

    Optional<RabbitInstallation> find() {
        return RabbitInstallation.find();
    }

    RabbitInstallation install() {
        return RabbitInstallation.findOrInstall(System.out::println);
    }

    boolean hasDocker() {
        return Docker.hindrance().isEmpty();
    }

    /** Returns whether Docker has the broker's image afterwards. */
    boolean pullImage() {
        String image = RabbitRelease.CURRENT.image();
        if (Command.of("docker", "image", "inspect", image).run().succeeded()) {
            return true;
        }
        System.out.println("docker pull " + image + " …");
        return Command.of("docker", "pull", "-q", image)
                .run(System.err::println)
                .succeeded();
    }
}
