package dev.warren.system.launcher;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The Docker volume of the broker's container, which decides the image. RabbitMQ cannot be downgraded, so a volume that
 * may have been written by a newer version stays with the tag that wrote it.
 *
 * @param docker runs {@code docker} with the given arguments and returns its output, or throws if it fails
 */
record BrokerVolume(String name, Function<List<String>, List<String>> docker) {
    static final String TESTED_IMAGE = "rabbitmq:4.2-management";

    /** The image of volumes without {@link #LABEL}. It can be any version 4. */
    static final String FLOATING_IMAGE = "rabbitmq:4-management";

    private static final String LABEL = "dev.warren.created-for";

    /** Returns the image that can open the data. */
    String image() {
        return exists() && !isLabelled() ? FLOATING_IMAGE : TESTED_IMAGE;
    }

    /** Explains an image that is not the tested one, in words that follow "because". */
    Optional<String> whyNotTheTestedImage() {
        return image().equals(TESTED_IMAGE)
                ? Optional.empty()
                : Optional.of(
                        "its data was written by %s (./warren up --fresh deletes all local data and uses the tested %s)"
                                .formatted(FLOATING_IMAGE, TESTED_IMAGE));
    }

    void createIfMissing() {
        if (!exists()) {
            docker.apply(List.of("volume", "create", "--label", LABEL + "=" + TESTED_IMAGE, name));
        }
    }

    // "volume inspect" would fail in the same way for a missing volume and for a failure of the engine.
    private boolean exists() {
        return docker.apply(List.of("volume", "ls", "--quiet")).contains(name);
    }

    private boolean isLabelled() {
        return docker.apply(List.of("volume", "ls", "--quiet", "--filter", "label=" + LABEL))
                .contains(name);
    }
}
