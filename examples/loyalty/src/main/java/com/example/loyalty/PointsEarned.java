package com.example.loyalty;

import dev.warren.Event;
import java.util.UUID;

@Event("loyalty.points-earned.v1")
public record PointsEarned(UUID orderId, UUID userId, long points) {}
