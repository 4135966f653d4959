package dev.warren.saga.crash;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Compares how each saga has ended with the tables of the agency and the participants. */
record Ledger(DataSource agency, DataSource participants) {

    /** Returns one line for each trip that is neither completed nor fully compensated, or has any effect twice. */
    List<String> violations() throws SQLException {
        var trips = read(agency, "select id, cancelled::text from trips");
        var sagas = read(agency, "select key::uuid, status from warren_sagas");
        var endings = read(agency, "select trip, string_agg(ending, '+') from endings group by trip");
        String bookings = "select trip, requests from %s where held or requests > 1";
        var rooms = read(participants, bookings.formatted("rooms"));
        var flights = read(participants, bookings.formatted("flights"));
        var charges = read(participants, """
                select trip, cardinality(charges) from payments where not refunded or cardinality(charges) > 1""");

        var ids = new TreeSet<UUID>();
        Stream.of(trips, sagas, endings, rooms, flights, charges).forEach(it -> ids.addAll(it.keySet()));
        var violations = new ArrayList<String>();
        for (UUID id : ids) {
            var found = new Outcome(sagas.get(id), endings.get(id), rooms.get(id), flights.get(id), charges.get(id));
            boolean isCorrect = trips.containsKey(id)
                    && (found.equals(Outcome.COMPENSATED)
                            || (found.equals(Outcome.COMPLETED) && trips.get(id).equals("false") && canComplete(id)));
            if (!isCorrect) {
                violations.add("%s: %s, cancelled=%s".formatted(id, found, trips.getOrDefault(id, "no such trip")));
            }
        }
        return violations;
    }

    /** The numbers are null if the participant holds nothing for the trip, and received at most one request. */
    private record Outcome(String saga, String finalEvents, String rooms, String flights, String charges) {
        static final Outcome COMPLETED = new Outcome("COMPLETED", "COMPLETED", "1", "1", "1");
        static final Outcome COMPENSATED = new Outcome("COMPENSATED", "COMPENSATED", null, null, null);
    }

    /** A late charge still counts if it arrives during the second attempt. */
    private static boolean canComplete(UUID trip) {
        return Behaviour.of(trip, "rooms") == Behaviour.ACCEPTS
                && Behaviour.of(trip, "flights") == Behaviour.ACCEPTS
                && List.of(Behaviour.ACCEPTS, Behaviour.LATE).contains(Behaviour.of(trip, "payments"));
    }

    private static Map<UUID, String> read(DataSource database, String query) throws SQLException {
        var values = new HashMap<UUID, String>();
        Sql.select(
                        database,
                        query,
                        row -> Map.entry(
                                row.columns().getObject(1, UUID.class),
                                row.columns().getString(2)))
                .forEach(it -> values.put(it.getKey(), it.getValue()));
        return values;
    }
}
