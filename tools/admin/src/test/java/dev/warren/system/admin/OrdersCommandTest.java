package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrdersCommandTest {

    @Test
    void nobody_is_advised_to_resend_while_the_provider_is_away() {
        assertThat(OrdersCommand.duringOutage(List.of("payment-provider: failing: no answer"))
                        .orElseThrow())
                .contains("failing: no answer")
                .doesNotContain("resend");
        assertThat(OrdersCommand.duringOutage(List.of("clock: 7 s ahead"))).isEmpty();
    }

    @Test
    void orders_does_not_show_a_refusal_as_a_cancellation_by_the_customer() throws IOException {
        assertThat(OrdersCommand.reason(new ObjectMapper().readTree("""
                        {"status":"CANCELLED","reason":"BY_CUSTOMER","refusalCode":"out-of-stock"}"""))).isEqualTo(", not approved: out-of-stock");
    }
}
