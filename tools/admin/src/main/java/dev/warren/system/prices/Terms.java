package dev.warren.system.prices;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes conditions in titles, headings and footnotes. The import cannot apply them, so it refuses the file. */
final class Terms {
    private static final String MONTH =
            "(?:jan(?:uary?|vier)?|feb(?:ruary?)?|février|mar(?:ch|s)?|märz|apr(?:il)?|avril"
                    + "|ma[iy]|jun[ei]?|juin|jul[iy]?|juillet|aug(?:ust)?|août|sept?|o[ck]t|nov|de[cz]"
                    + "|(?:septem|o[ck]to|novem|d[eé][cz]em)b(?:er|re))(?!\\p{L})";
    private static final Pattern DATE = Pattern.compile("(?iu)(?<![\\p{L}\\d.])(?:"
            + String.join(
                    "|",
                    "20\\d\\d[-/.]\\d\\d?[-/.]\\d\\d?",
                    "\\d\\d?[-/]\\d\\d?[-/]20\\d\\d",
                    "[0-3]?\\d/[0-3]?\\d/[23]\\d",
                    "\\d\\d?\\.\\d\\d?\\.(?:20\\d\\d|\\d\\d)?",
                    "\\d\\d?(?:\\.|st|nd|rd|th)?[- ]?" + MONTH,
                    MONTH + "\\.? \\d\\d?")
            + ")(?!\\d)");

    /** These can also be sizes or the edition of a list, so they count only beside a word for a sale. */
    private static final Pattern PART_OF_A_DATE =
            Pattern.compile("(?iu)(?<![\\p{L}\\d])(?:\\d\\d/\\d\\d?|\\d/\\d\\d|" + MONTH + "\\.? 20\\d\\d)(?!\\d)");

    private static final String SALE =
            "(?:sale|offers?|promo(?:tion)?|black friday|cyber monday|aktion|angebote?|soldes)";
    private static final Pattern NAMES_A_SALE = words(SALE);
    private static final Pattern WRITING = words(
            "as (?:of|at)|export(?:ed)?|printed|created|generated|updated|issued|dated?|stand|datum|erstellt|gedruckt|édité");

    /** The word marks only the date that follows it, so that it cannot excuse a sale's date in the same line. */
    private static final Pattern DAY_OF_WRITING =
            Pattern.compile(WRITING.pattern() + "(?:\\D{0,40}? (?:on|am|vom|le))?[ :;,|\\t]*" + DATE.pattern());

    private static final Pattern LIMITS_A_DATE =
            words("valid|effective|from|to|through|ends?|gültig|ab|bis|valables?|" + SALE);
    private static final Pattern PERIOD = words(
            "(?:until|till)(?! further| stocks?| sold)|valid (?:from|through|thru|to|(?:in|for)(?! 20\\d\\d)|during)|expires?"
                    + "|(?:today|weekend|week|month) only|gültig (?:ab|bis|vom|im)(?! auf)|valables? (?:du|jusqu)|"
                    + SALE + " (?:starts?|begins?|ends?|endet)");

    private static final Pattern END = words("until|till|through|thru|to|expires?|ends?|endet|bis|jusqu");
    private static final Pattern START = words("from|starts?|starting|begins?|effective|ab|vom?|du");

    /** A day or a month before the word for the end, as in "1 until 2 March", is the start. */
    private static final Pattern DAY_OR_MONTH = Pattern.compile("(?iu)(?:\\d\\.?|\\dth|day|tag|" + MONTH + ") ?$");

    private static final String TAX = "(?:vat|gst|tax(?:es)?|mwst|ust|mehrwertsteuer|umsatzsteuer|tva|iva|btw)";
    private static final Pattern WITHOUT_TAX = words(String.join(
            "|",
            "(?:ex|e?xcl|exkl\\p{L}*|exclu\\p{L}+|without|before|plus|net of|not includ\\p{L}+|zzgl|zuzüglich|ohne|hors"
                    + "|sin|más|\\+)[ .-]{0,3}(?:[\\p{L}.]{1,15} ){0,2}(?:[\\d.,]{1,5} ?% ?)?" + TAX,
            TAX
                    + "\\.? (?:is |are )?(?:not included|excluded|exclusive|extra|(?:will|to) be added|esclusa|no incluido)",
            "net prices?|prices (?:are )?net|nettopreise?|preise (?:sind )?netto|prix ht"));

    private static final Pattern SCALE =
            words("(?:prices?|amounts?|preise?|prix)[^.;|]{0,30}?(?:(?:per|pro|je|par|pour|for|/) ?(?:10[0,.']*0|10"
                    + "|hundred|thousand|dozen)(?!\\d)\\p{L}*|in (?:thousands?|hundreds|cents?|pence|tausend))");

    private Terms() {}

    static boolean hasDate(String text) {
        return DATE.matcher(text).find();
    }

    /** Returns whether a text limits the time in which prices apply. */
    static boolean statesPeriod(String text) {
        return PERIOD.matcher(text).find()
                || countOtherDates(text) > 1
                || (hasDate(text) && LIMITS_A_DATE.matcher(text).find())
                || (PART_OF_A_DATE.matcher(text).find()
                        && NAMES_A_SALE.matcher(text).find());
    }

    /** Returns whether a period has no start, so that its prices apply at once. */
    static boolean statesOnlyEnd(String period) {
        Matcher end = END.matcher(period);
        return end.find()
                && !START.matcher(period).find()
                && !DAY_OR_MONTH.matcher(period).region(0, end.start()).find()
                && DATE.matcher(period).results().count() <= 1;
    }

    /** A sale ends, however its period is worded, so a text that names the prices below it as one needs no date. */
    static boolean namesSale(String text) {
        return NAMES_A_SALE.matcher(text).find();
    }

    /** In a title, any date may be that of a sale, unless it is marked as the day on which the file was written. */
    static boolean titleStatesPeriod(String text) {
        return namesSale(text) || statesPeriod(text) || countOtherDates(text) > 0;
    }

    /** Counts the dates that are not marked as the day of writing. */
    private static long countOtherDates(String text) {
        return DATE.matcher(DAY_OF_WRITING.matcher(text).replaceAll(" "))
                .results()
                .count();
    }

    /** Returns what is wrong and what to do, if a text says that the amounts are not what a customer pays. */
    static Optional<String> changeOfAmounts(String text) {
        if (WITHOUT_TAX.matcher(text).find()) {
            return Optional.of("says that tax is not included. Enter the prices with tax, and remove this text.");
        }
        return SCALE.matcher(text).find()
                ? Optional.of("may scale the amounts. Enter the full price of one article, and remove this text.")
                : Optional.empty();
    }

    private static Pattern words(String alternatives) {
        return Pattern.compile("(?iu)(?<!\\p{L})(?:" + alternatives + ")(?!\\p{L})");
    }
}
