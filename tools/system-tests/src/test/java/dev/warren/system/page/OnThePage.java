package dev.warren.system.page;

import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.SharedRig;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;

/** Of classes that share the second rig and the {@link Chromium}, one at a time. */
@BesideTheSharedRig
@ExtendWith(SharedRig.class)
@Order(SharedRig.NEAR_THE_END)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface OnThePage {}
