package dev.warren.local;

import static dev.warren.local.internal.tokens.Jwt.claims;
import static dev.warren.local.internal.tokens.Jwt.signed;

import dev.warren.local.internal.system.Secrets;

/** Tokens for tests, made without the code that checks them. */
public final class TestTokens {

    /** What the tokens are signed with, for {@code edge.security.secret}. */
    public static final String SECRET = Secrets.newPassword() + Secrets.newPassword();

    private TestTokens() {}

    public static String customer(String userId) {
        return signed(SECRET, claims("warren", "warren", userId, "customer", 600));
    }

    /** One that is good for so many seconds more. Leeway included, of which there are 30. */
    public static String customerFor(int seconds, String userId) {
        return signed(SECRET, claims("warren", "warren", userId, "customer", seconds - 30));
    }

    public static String operator() {
        return operator("olga");
    }

    public static String operator(String name) {
        return signed(SECRET, claims("warren", "warren", name, "operator", 600));
    }

    /** Who is a customer as well, which must gain them nothing. */
    public static String support() {
        return signed(SECRET, claims("warren", "warren", "support", "customer\",\"warren-support", 600));
    }

    public static String listener() {
        return signed(SECRET, claims("warren", "warren", "points-team", "warren-listener", 600));
    }

    public static String reader() {
        return signed(SECRET, claims("warren", "warren", "accounting", "warren-reader", 600));
    }

    public static String warehouse() {
        return signed(SECRET, claims("warren", "warren", "depot", "warren-warehouse", 600));
    }

    /** Of the service {@code stock}. */
    public static String registrant() {
        return signed(SECRET, claims("warren", "warren", "stock", "warren-registrant", 600));
    }
}
