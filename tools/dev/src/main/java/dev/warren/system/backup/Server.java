package dev.warren.system.backup;

import java.nio.file.Path;

/**
 * Where the backup finds the parts of a shop.
 *
 * @param configurations a folder that PostgreSQL sees under the same path
 * @param metrics the folder that Prometheus reads through node-exporter
 */
public record Server(Cluster cluster, SavedFolders folders, Path configurations, Path metrics) {}
