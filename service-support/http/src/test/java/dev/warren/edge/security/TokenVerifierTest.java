package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.security.authentication.Authentication;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens in the forms that issuers give them. */
class TokenVerifierTest {

    private static final ClaimSettings USUAL = names("roles", "sub", "customer", "operator");

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"JWT", "jwt", "at+jwt", "AT+JWT", "application/at+jwt"})
    void an_access_token_may_say_so_or_nothing(String type) throws Exception {
        assertThat(verify(USUAL, ofType(type)).getName()).isEqualTo(TestTokens.USER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"logout+jwt", "dpop+jwt", "secevent+jwt", "JOSE"})
    void what_says_that_it_is_something_else_is_no_access_token(String type) {
        assertThatThrownBy(() -> verify(USUAL, ofType(type)))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("TOKEN_INVALID");
    }

    @Test
    void a_token_expires_by_the_time_of_all_instances_and_not_by_this_machines() {
        var inAnHour = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
        String expired = TestTokens.signed(it -> it.expirationTime(TestTokens.in(-1800)));

        assertThatThrownBy(() -> verifier(USUAL, inAnHour).verify(TestTokens.customer()))
                .hasMessageContaining("TOKEN_EXPIRED");
        var anHourAgo = InstantSource.offset(InstantSource.system(), Duration.ofHours(-1));
        assertThat(verifier(USUAL, anHourAgo).verify(expired).getName()).isEqualTo(TestTokens.USER);
    }

    @Test
    void roles_are_where_the_issuer_has_them_under_the_names_that_it_gives_them() {
        var staff = Map.of("roles", List.of("offline_access", "warren-staff"));

        assertThat(roles("realm_access.roles", it -> it.claim("realm_access", staff)))
                .containsExactly("operator");
        assertThat(roles("resource_access.my.shop.roles", it -> it.claim("resource_access", Map.of("my.shop", staff))))
                .containsExactly("operator");
        assertThat(roles(
                        "https://shop.example.org/roles",
                        it -> it.claim("https://shop.example.org/roles", List.of("warren-staff", "shopper"))))
                .containsExactlyInAnyOrder("operator", "customer");
        assertThat(roles("scope", it -> it.claim("scope", "openid shopper email")))
                .containsExactly("customer");
        assertThat(roles("scp", it -> it.claim("scp", List.of("openid", "shopper"))))
                .containsExactly("customer");
    }

    @Test
    void a_name_that_only_holds_a_roles_name_gives_no_role() {
        refuses("scope", it -> it.claim("scope", "not-warren-staff"));
        refuses("groups", it -> it.claim("groups", "former warren-staff"));
        refuses("groups", it -> it.claim("groups", List.of("former warren-staff", "operator")));
        refuses("realm_access.roles", it -> it.claim("realm_access", "warren-staff"));
        refuses("realm_access.roles", it -> it.claim("roles", List.of("warren-staff")));
    }

    @Test
    void a_customers_user_may_be_named_by_another_claim_than_sub() {
        var names = names("roles", "warren.user", "customer", "operator");
        Authentication customer = verify(
                names,
                TestTokens.signed(it -> it.subject("auth0|5f7c").claim("warren", Map.of("user", TestTokens.USER))));
        Authentication operator = verify(names, TestTokens.operator());

        assertThat(customer.getName()).isEqualTo(TestTokens.USER);
        assertThat(operator.getName()).isEqualTo("olga");
        assertThatThrownBy(() -> verify(names, TestTokens.customer()))
                .hasMessageContaining("A customer's token must also have the user ID in the claim warren.user");
    }

    @Test
    void only_a_cognito_access_token_without_an_audience_is_matched_by_its_client() {
        var settings = new SecuritySettings(TestTokens.SECRET, null, null, "warren", "storefront, backend");
        var verifier = new TokenVerifier(settings, USUAL, null, InstantSource.system());

        assertThat(List.of(
                        token(null, "access", "backend"),
                        token(null, "access", "storefront"),
                        token("backend", null, "other")))
                .allSatisfy(it -> assertThat(verifier.verify(it).getName()).isEqualTo(TestTokens.USER));
        assertThat(List.of(
                        token(null, "access", "other"),
                        token(null, "access", null),
                        token(null, "id", "backend"),
                        token(null, null, "backend"),
                        token("another-api", "access", "backend")))
                .allSatisfy(it -> assertThatThrownBy(() -> verifier.verify(it)).hasMessageContaining("TOKEN_INVALID"));
    }

    private static String token(String audience, String use, String client) {
        return TestTokens.signed(
                it -> it.audience(audience).claim("token_use", use).claim("client_id", client));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nickname", "user_metadata.warren", "https://shop.example/user_metadata.id"})
    void a_claim_that_users_can_edit_names_no_user(String claim) {
        assertThatThrownBy(() -> names("roles", claim, "customer", "operator"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("edge.security.claims.user was \"%s\", which users can edit", claim);
    }

    @Test
    void settings_that_would_let_in_anybody_are_refused() {
        assertThatThrownBy(() -> names("roles", "sub", "customer", " "))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("edge.security.claims.operator must not be blank but was \" \"");
        assertThatThrownBy(() -> names("roles", "sub", "user", "user"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("both were \"user\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {Roles.CUSTOMER, Roles.OPERATOR, Roles.SUPPORT, Roles.LISTENER, Roles.REGISTRANT})
    void the_read_only_role_counts_only_without_another(String other) {
        assertThat(verify(USUAL, TestTokens.signed(it -> it.claim("roles", List.of(Roles.READER, other))))
                        .getRoles())
                .containsExactly(other);
        assertThat(verify(USUAL, TestTokens.signed(it -> it.claim("roles", List.of(Roles.READER, "x"))))
                        .getRoles())
                .containsExactly(Roles.READER);
    }

    @ParameterizedTest
    @ValueSource(strings = {Roles.CUSTOMER, Roles.SUPPORT, Roles.LISTENER, Roles.REGISTRANT, Roles.READER})
    void the_warehouses_role_counts_only_without_another(String other) {
        assertThat(verify(USUAL, TestTokens.signed(it -> it.claim("roles", List.of(Roles.WAREHOUSE, other))))
                        .getRoles())
                .containsExactly(other);
        assertThat(verify(USUAL, TestTokens.signed(it -> it.claim("roles", List.of(Roles.WAREHOUSE, "x"))))
                        .getRoles())
                .containsExactly(Roles.WAREHOUSE);
    }

    /** The other roles have their default names. */
    static ClaimSettings names(String roles, String user, String customer, String operator) {
        return new ClaimSettings(
                roles,
                user,
                customer,
                operator,
                Roles.SUPPORT,
                Roles.LISTENER,
                Roles.REGISTRANT,
                Roles.READER,
                Roles.WAREHOUSE);
    }

    private static Iterable<String> roles(String claim, Consumer<JWTClaimsSet.Builder> change) {
        var names = names(claim, "sub", "shopper", "warren-staff");
        return verify(names, TestTokens.signed(change)).getRoles();
    }

    private static void refuses(String claim, Consumer<JWTClaimsSet.Builder> change) {
        assertThatThrownBy(() -> roles(claim, change))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("The token must have the role shopper or warren-staff in the claim " + claim);
    }

    private static Authentication verify(ClaimSettings names, String token) {
        return verifier(names, InstantSource.system()).verify(token);
    }

    private static TokenVerifier verifier(ClaimSettings names, InstantSource clock) {
        var settings = new SecuritySettings(TestTokens.SECRET, null, null, "warren", "warren");
        return new TokenVerifier(settings, names, null, clock);
    }

    private static String ofType(String type) throws Exception {
        var header = new JWSHeader.Builder(JWSAlgorithm.HS256)
                .type(type == null ? null : new JOSEObjectType(type))
                .build();
        var token = new SignedJWT(header, TestTokens.claims(it -> {}));
        token.sign(new MACSigner(TestTokens.SECRET));
        return token.serialize();
    }
}
