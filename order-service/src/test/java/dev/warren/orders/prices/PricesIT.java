package dev.warren.orders.prices;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.uuid.Generators;
import dev.warren.fixtures.MigratedDatabase;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class PricesIT {
    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    @Test
    void a_stored_price_that_starts_in_1899_still_applies() throws SQLException {
        DATABASE.executeAsOwner(
                "insert into prices values (gen_random_uuid(), 'JAM', 'EUR', 400, '1899-12-30Z', null)");
        var prices = new Prices(DATABASE, Generators.timeBasedEpochGenerator(), Clock.systemUTC());

        assertThat(prices.current(List.of("JAM")))
                .containsExactly(new Price("JAM", Money.parse("EUR 4.00"), Price.EARLIEST, null));
    }
}
