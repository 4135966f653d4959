package dev.warren.messaging.broker;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/**
 * The connections of one service: publishing and consuming have one each, because a broker that blocks a publisher blocks its whole
 * connection, acknowledgements included.
 */
@API(status = INTERNAL)
public record Links(Link publishing, Link consuming) {}
