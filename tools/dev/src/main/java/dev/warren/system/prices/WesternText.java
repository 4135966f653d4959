package dev.warren.system.prices;

import java.util.regex.Pattern;

/**
 * Recognizes text from another code page that was decoded as Windows-1252. In Western languages, most letters are
 * ASCII. Chinese, Japanese and Cyrillic text turns into runs of accented letters and signs.
 */
final class WesternText {

    private static final Pattern NON_ASCII_RUN = Pattern.compile("[^\\x00-\\x7F]{2,}");

    private static final String LETTER = "[À-ÖØ-öø-ÿŠšŒœŽžŸ]";

    /** Such letters occur in a row in German, French and the Nordic languages. Ø also stands for a diameter. */
    private static final Pattern COMMON_LETTERS = Pattern.compile("[äöüßåæøéÄÖÜÅÆØÉ]*");

    /** Undefined bytes, and the lead byte of katakana in Shift JIS. */
    private static final Pattern IMPLAUSIBLE_TEXT = Pattern.compile("\uFFFD|ƒ.{1,3}ƒ");

    private static final Pattern IMPLAUSIBLE_RUN = Pattern.compile(String.join(
            "|", "[ƒˆ˜¨¯¸¤¦¬¶†‡\u00AD]", "[²³¹¼½¾ºª±µ¢£¥§©®÷™°](?![Øø])" + LETTER, "[à-öø-ÿšœž][À-ÖÙ-ÞŠŒŽŸ]"));

    private static final String PUNCTUATION = "[\u00A0«»„“”‘’–—¿¡®™…]";

    private static final int MAX_LETTERS_IN_A_ROW = 3;

    private WesternText() {}

    static boolean isPlausible(String text) {
        return !IMPLAUSIBLE_TEXT.matcher(text).find()
                && NON_ASCII_RUN.matcher(text).results().allMatch(run -> isPlausible(text, run.start(), run.end()));
    }

    private static boolean isPlausible(String text, int start, int end) {
        String run = text.substring(start, end);
        if (IMPLAUSIBLE_RUN.matcher(run).find()) {
            return false;
        }
        String letters = run.replaceAll("(?!" + LETTER + ").", "");
        if (letters.length() < 2 || COMMON_LETTERS.matcher(letters).matches()) {
            return true;
        }
        boolean isPartOfWord = isAsciiLetter(text, start - 1) || isAsciiLetter(text, end);
        return isPartOfWord && run.replaceAll(PUNCTUATION, "").length() <= MAX_LETTERS_IN_A_ROW;
    }

    private static boolean isAsciiLetter(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetter(text.charAt(index));
    }
}
