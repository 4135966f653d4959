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

    @Event("order.address-changed.v1")
    record AddressChanged(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.shipped.v1")
    record Shipped(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.shipment-corrected.v1")
    record ShipmentCorrected(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.fulfilled.v1")
    record Fulfilled(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.items-returned.v1")
    record ItemsReturned(@JsonValue JsonNode data) implements Forwarded {}

    // A free order has the same types as any other, but stored retries and the journal can hold these.

    @Event("order.free-confirmed.v1")
    record FreeConfirmed(@JsonValue JsonNode data) implements Forwarded {}

    @Event("order.free-cancelled.v1")
    record FreeCancelled(@JsonValue JsonNode data) implements Forwarded {}
}
