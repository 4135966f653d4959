package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RabbitAdminTest {
    @Test
    void takes_the_credentials_out_of_the_uri() {
        RabbitAdmin admin = RabbitAdmin.of(URI.create("http://ad+min:p%40ss%3Aword@broker"));

        assertThat(admin.uri()).isEqualTo(URI.create("http://broker:15672"));
        assertThat(admin.user()).isEqualTo("ad+min");
        assertThat(admin.password()).isEqualTo("p@ss:word");
    }

    @ParameterizedTest
    @CsvSource({
        "http://a:b@broker:80/rabbit/, http://broker:80/rabbit",
        "https://a:b@broker:443/rabbit/api/, https://broker:443/rabbit",
        "http://a:b@broker:80/api/api, http://broker:80/api/api",
        "http://a:b@rabbit_mq, http://rabbit_mq:15672",
        "http://a:b@[::1]/#/queues, http://[::1]:15672"
    })
    void keeps_the_host_and_the_path_prefix(URI given, URI expected) {
        assertThat(RabbitAdmin.of(given).uri()).isEqualTo(expected);
    }

    @Test
    void no_error_shows_a_password_in_the_uri() {
        var admin = new RabbitAdmin(URI.create("http://me:hidden@127.0.0.1:" + Ports.anyFree() + "/"), "a", "b");

        assertThatThrownBy(admin::version).hasMessageNotContaining("hidden").hasMessageNotContaining("//api");
    }

    @Test
    void a_uri_without_credentials_is_refused_without_repeating_it() {
        assertThatThrownBy(() -> RabbitAdmin.of(URI.create("http://half@broker:15672")))
                .isInstanceOf(LocalException.class)
                .hasMessageStartingWith("BROKER_ADMIN_URI")
                .hasMessageNotContaining("half");
    }

    @Test
    void a_broker_that_is_not_there_is_an_error_of_its_own() {
        RabbitAdmin nobody = new RabbitAdmin(URI.create("http://127.0.0.1:" + Ports.anyFree()), "a", "b");

        assertThat(nobody.admitsUs()).isFalse();
        assertThatThrownBy(nobody::version)
                .isInstanceOf(RabbitAdminException.class)
                .hasMessageStartingWith("BROKER_ADMIN_UNREACHABLE");
    }
}
