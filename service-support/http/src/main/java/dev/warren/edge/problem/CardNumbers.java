package dev.warren.edge.problem;

import java.util.regex.Pattern;

/** Keeps payment card numbers out of stored data and out of error responses. */
final class CardNumbers {

    private static final int MIN_DIGITS = 12;

    /** Whole, or in the groups that cards print. Digits next to a letter are part of a random token. */
    private static final Pattern CANDIDATE = Pattern.compile(
            "(?<![A-Za-z0-9])[2-6](\\d{11,18}|\\d{3}(_\\d{4}){3}|\\d{3}_\\d{6}_\\d{4,5})(?![A-Za-z0-9])");

    private CardNumbers() {}

    /** Returns whether the token contains a number that passes the Luhn check. */
    static boolean isIn(String token) {
        return CANDIDATE
                .matcher(token)
                .results()
                .anyMatch(it -> passesLuhn(it.group().replace("_", "")));
    }

    /** A mistyped or formatted number is as sensitive as a valid one. */
    static boolean mayBeIn(String text) {
        return text.chars().filter(Character::isDigit).count() >= MIN_DIGITS;
    }

    private static boolean passesLuhn(String digits) {
        int sum = 0;
        for (int fromRight = 0; fromRight < digits.length(); fromRight++) {
            int value = (digits.charAt(digits.length() - 1 - fromRight) - '0') * (1 + fromRight % 2);
            sum += value > 9 ? value - 9 : value;
        }
        return sum % 10 == 0;
    }
}
