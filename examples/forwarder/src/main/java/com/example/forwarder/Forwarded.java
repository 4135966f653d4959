package com.example.forwarder;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.Event;

/** The events to post, with all their fields. To add one, copy a record, and add its type to service.yml. */
public sealed interface Forwarded {

    JsonNode data();

    @Event("order.confirmed.v1")
    record Confirmed(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.cancelled.v1")
    record Cancelled(@JsonValue JsonNode data) implements Forwarded {}

    // The shop publishes the two types above for a free order too, but stored retries and the journal can hold these.

    @Event("order.free-confirmed.v1")
    record FreeConfirmed(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.free-cancelled.v1")
    record FreeCancelled(@JsonValue JsonNode data) implements Forwarded {}
}
