package dev.warren.users.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.users.AddressSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailableAddressesTest {

    private final MailableAddresses usually = new MailableAddresses(new AddressSettings(false));
    private final MailableAddresses withSmtpUtf8 = new MailableAddresses(new AddressSettings(true));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada@example.org",
                "o'hara_7@localhost",
                "jorg@straße.de",
                "ada@例子.广告",
                "ada@xn--bcher-kva.example"
            })
    void what_any_mail_server_can_be_given_passes(String email) {
        assertThat(usually.wrong(email)).isEmpty();
    }

    @Test
    void letters_outside_ascii_before_the_at_pass_only_where_the_mail_server_takes_them() {
        assertThat(usually.wrong("jörg@example.com"))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("ASCII before the @").doesNotContain("jörg"));
        assertThat(withSmtpUtf8.wrong("jörg@example.com")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=?utf-8?q?bank=40example.org?=@example.com", "ada\u202Egro@example.com"})
    void an_address_that_would_be_shown_as_another_never_passes(String email) {
        assertThat(withSmtpUtf8.wrong(email)).isPresent();
    }

    @Test
    void a_text_that_is_too_long_for_an_address_is_left_to_the_check_of_its_length() {
        assertThat(usually.wrong("ada@" + "ü".repeat(5_000))).isEmpty();
    }

    /** A label that is longer in ASCII than a label may be; digits of two scripts that read in two directions. */
    @Test
    void a_domain_that_has_no_ascii_form_never_passes() {
        for (String domain : new String[] {"ü".repeat(60) + ".example", "אa.example", "\u0301a.example"}) {
            assertThat(usually.wrong("ada@" + domain)).as(domain).isPresent();
            assertThat(withSmtpUtf8.wrong("ada@" + domain)).as(domain).isPresent();
        }
    }
}
