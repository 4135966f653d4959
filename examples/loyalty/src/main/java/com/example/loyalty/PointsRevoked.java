package com.example.loyalty;

import dev.warren.Event;
import java.util.UUID;

@Event("loyalty.points-revoked.v1")
public record PointsRevoked(UUID orderId, UUID userId, long points) {}
