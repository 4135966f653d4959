package com.example.shop;

import dev.warren.Event;
import java.util.UUID;

@Event("shop.order-placed.v1")
public record OrderPlaced(UUID order, String item) {}
