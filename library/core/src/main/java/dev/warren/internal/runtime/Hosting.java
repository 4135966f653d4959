package dev.warren.internal.runtime;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.jdbc.AgedRows;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.requests.Formats;
import java.util.List;
import java.util.function.Consumer;

/**
 * What the shop sets on a builder beyond its public methods. A hosted service does not wait for its database, so that it
 * can report its health during an outage. It is alone in its process, so its meters have no tag {@code service}.
 *
 * @param participant replaces the {@link DeclaredEvents}, together with the contract
 * @param settings replaces the builder's defaults
 * @param aged the retention of rows in the service's own tables
 * @param created receives the service's parts before they start
 */
public record Hosting(
        Participant participant,
        Contract<Object> contract,
        Formats requestFormats,
        Settings.Source settings,
        DatabaseClock clock,
        List<AgedRows> aged,
        Consumer<RunningService> created) {}
