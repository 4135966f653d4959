package dev.warren.edge.services;

import java.util.List;

/** The controllers that every service has. Their routes are not announced, and never forwarded. */
public final class BuiltInControllers {

    private static final List<String> CONTROLLERS = List.of(
            "io.micronaut.",
            "dev.warren.edge.services.",
            "dev.warren.edge.deadletters.",
            "dev.warren.edge.traces.",
            "dev.warren.edge.console.");

    private BuiltInControllers() {}

    public static boolean has(Class<?> controller) {
        return CONTROLLERS.stream().anyMatch(controller.getName()::startsWith);
    }
}
