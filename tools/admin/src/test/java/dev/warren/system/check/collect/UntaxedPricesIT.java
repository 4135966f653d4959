package dev.warren.system.check.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.WithBrokerAndDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
@Tag("slow")
class UntaxedPricesIT {

    @Test
    void a_price_without_a_rate_is_listed_if_it_and_a_taxed_price_in_its_currency_have_not_ended(DataSource database)
            throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("""
                    create table prices (sku, currency, tax_rate, valid_until) as values
                        ('TEA', 'EUR', '0.07', null), ('MUG', 'EUR', null, null), ('MUG', 'EUR', null, now() + '1 day'),
                        ('OLD', 'EUR', null, now() - interval '1 day'),
                        ('MUG', 'USD', null, null), ('OLD', 'USD', '0.05', now() - interval '1 day')""");
        }
        var system = new LiveSystem(
                List.of(), service -> database.getConnection(), null, "", null, List::of, List::of, Map.of(), Map.of());

        assertThat(UntaxedPrices.report(system))
                .satisfiesExactly(
                        it -> assertThat(it).isEqualTo("Sold without a tax rate: MUG in EUR"),
                        it -> assertThat(it).contains("have one: 1.", "tax_rate"));
    }
}
