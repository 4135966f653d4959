package dev.warren.system.admin;

import dev.warren.extras.settings.Change;
import dev.warren.extras.settings.Changeable;
import dev.warren.extras.settings.Changes;
import dev.warren.system.check.Limits;
import io.micronaut.core.convert.ConversionService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * Widens a check's limits to every deadline that was ever set, because nothing records which value an instance used
 * when.
 */
final class ChangedLimits {

    private ChangedLimits() {}

    static Limits of(Path settings) {
        List<Change> history;
        try {
            history = Changes.read(settings, Changeable::check).history();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Limits usual = Limits.DEFAULT;
        var credit = values(history, "orders.credit-deadline", usual.creditDeadline());
        var payment = values(history, "orders.payment-deadline", usual.paymentDeadline());
        Duration spread = Collections.max(
                List.of(credit.last().minus(credit.first()), payment.last().minus(payment.first())));
        return new Limits(
                credit.first(),
                payment.first(),
                usual.slack().plus(spread),
                usual.refund(),
                usual.registry(),
                usual.clocks());
    }

    private static TreeSet<Duration> values(List<Change> history, String setting, Duration usual) {
        var values = new TreeSet<>(List.of(usual));
        history.stream()
                .filter(it -> it.setting().equals(setting) && it.value() != null)
                .forEach(it -> values.add(ConversionService.SHARED.convertRequired(it.value(), Duration.class)));
        return values;
    }
}
