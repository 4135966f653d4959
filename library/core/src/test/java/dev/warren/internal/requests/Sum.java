package dev.warren.internal.requests;

import dev.warren.messaging.requests.Request;

/** The question of the tests: how much is it together? */
public record Sum(int left, int right) {

    public static final Request<Sum, Total> REQUEST = new Request<>("adder.sum.v1", Sum.class, Total.class);

    public static final Request<Sum, Total> NOBODYS = new Request<>("adder.difference.v1", Sum.class, Total.class);

    /** @param by which instance has answered */
    public record Total(int value, String by) {}
}
