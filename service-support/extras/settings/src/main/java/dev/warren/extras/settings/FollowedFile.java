package dev.warren.extras.settings;

import dev.warren.edge.settings.Live;
import dev.warren.edge.settings.LiveSettings;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.order.Ordered;
import io.micronaut.runtime.context.scope.refresh.RefreshEvent;
import io.micronaut.scheduling.annotation.Scheduled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the file at the start, and again when it has changed. Thread-safe. */
@Context
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
@Requires(property = "warren.settings.file", pattern = ".+")
final class FollowedFile implements LiveSettings {

    private static final Logger log = LoggerFactory.getLogger(FollowedFile.class);
    private static final String ABSENT = "absent";

    private final Path file;
    private final String service;
    private final LogLevels levels = new LogLevels();
    private final List<Follower<?>> followers = new ArrayList<>();

    private Map<String, Change> current = Map.of();
    private String lastRead = ABSENT;
    private boolean unreadable;

    /** @param first among them Micronaut's reader of {@code logger.levels}, which resets the log when it is made */
    FollowedFile(
            FileSettings settings,
            @Value("${micronaut.application.name:service}") String service,
            List<ApplicationEventListener<RefreshEvent>> first) {
        this.file = Objects.requireNonNull(settings.file());
        this.service = service;
        look();
    }

    @Override
    public synchronized <R extends Record> Supplier<R> follow(R atStart) {
        if (!atStart.getClass().isAnnotationPresent(Live.class)) {
            throw new IllegalArgumentException(
                    atStart.getClass().getName() + " cannot be changed at runtime. Annotate the record with @Live.");
        }
        var follower = new Follower<>(atStart);
        follower.take(current);
        followers.add(follower);
        return () -> follower.now;
    }

    /** One {@code stat}. A watch would miss changes on network mounts, and on some of those of containers. */
    @Scheduled(fixedDelay = "1s")
    synchronized void look() {
        try {
            String version = version();
            if (!version.equals(lastRead)) {
                var changes = Changes.read(file, Changeable::check);
                lastRead = version;
                changes.refused().forEach(log::error);
                take(changes.currentFor(service));
            }
            unreadable = false;
        } catch (IOException e) {
            if (!unreadable) {
                log.error(
                        "SETTINGS_UNREADABLE: {} cannot be read ({}). The current settings"
                                + " remain in effect until the file is readable again.",
                        file,
                        e.toString());
            }
            unreadable = true;
        }
    }

    private String version() throws IOException {
        try {
            var it = Files.readAttributes(file, BasicFileAttributes.class);
            return it.fileKey() + " " + it.lastModifiedTime() + " " + it.size();
        } catch (NoSuchFileException e) {
            return ABSENT;
        }
    }

    private void take(Map<String, Change> next) {
        followers.forEach(it -> it.take(next));
        for (String setting : current.keySet()) {
            if (!next.containsKey(setting) && Changeable.includes(setting)) {
                levels.set(setting, null);
                log.info("Setting reverted: {}", setting);
            }
        }
        next.forEach((setting, change) -> {
            if (change.equals(current.get(setting))) {
                return;
            }
            if (Changeable.includes(setting)) {
                log.info("Setting applied: {}", change);
                levels.set(setting, change.value());
            } else if (change.service() != null) {
                log.error(
                        "SETTING_REFUSED: {} has no setting {} that can be changed at runtime. Unset it; these"
                                + " settings can be changed: {}",
                        service,
                        setting,
                        Changeable.names());
            }
        });
        current = next;
    }

    private static final class Follower<R extends Record> {

        private final R atStart;
        private volatile R now;

        Follower(R atStart) {
            this.atStart = atStart;
            this.now = atStart;
        }

        void take(Map<String, Change> changes) {
            try {
                now = changes.isEmpty() ? atStart : Changeable.changed(atStart, changes);
            } catch (IllegalArgumentException e) {
                log.error(
                        "SETTING_REFUSED: {}; {} remains in effect until the combination of values is valid",
                        e.getMessage(),
                        now);
            }
        }
    }
}
