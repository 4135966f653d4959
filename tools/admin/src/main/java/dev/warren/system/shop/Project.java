package dev.warren.system.shop;

import java.nio.file.Path;

/** The folder of the script {@code warren}. An image has only the files of it that its commands read. */
public record Project(Path folder) {

    /** Returns the folder that the script passes as {@code -Dwarren.home}, or else the working folder. */
    public static Project here() {
        return new Project(
                Path.of(System.getProperty("warren.home", "")).toAbsolutePath().normalize());
    }

    public Path definitions() {
        return folder.resolve("deploy/rabbitmq/definitions.json");
    }

    /** Returns the file of live settings that the services in containers follow. */
    public Path composeSettings() {
        return folder.resolve("deploy/docker/settings/settings.jsonl");
    }
}
