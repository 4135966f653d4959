package dev.warren.system.prices;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The heading of a column, which is recognized regardless of case, accents and punctuation.
 *
 * @param letters the heading in lower-case ASCII letters, without its currency
 * @param currency the code or sign in a heading such as "Price (EUR)" or "Price in $"; otherwise empty
 */
record Heading(String letters, String currency) {
    private static final Pattern WORD = Pattern.compile(
            "(?:(?<!\\p{L})(?i:in|en)[ _]+)?((?<!\\p{L})(?:[A-Z]{0,2}\\p{Sc}|\\p{L}{1,4}(?!\\p{L}))|\\p{Sc})");

    /** These codes name what is sold in "Price/CUP" and "Price (pen)". */
    private static final Pattern UNIT =
            Pattern.compile("(?:/ ?(?i:%1$s)|(?<!_|[ie]n )(?:%1$s|Cup|Pen))$".formatted("cup|pen|top|gel|mop"));

    private static final Pattern IN_BRACKETS = Pattern.compile("[(\\[]([A-Z]{3}|[A-Z]{0,2}\\p{Sc})[)\\]]");

    private static final Pattern DESCRIPTION = Pattern.compile(
            "(product|item|article|artikel|produkt|produit)?(name|title|description|bezeichnung|beschreibung"
                    + "|designation|libelle|nom|nombre|descripcion|descrizione|omschrijving)?(?<=.)");
    /** A date, a year, a tax rate and the number of a price list do not scale an amount. */
    private static final Pattern HARMLESS_NUMBER = Pattern.compile(
            "(\\d\\d?[./]){0,2}(?<!\\d)20[1-9]\\d([-/]\\d\\d?){0,2}(?!\\d)|[\\d.,]+ ?%|(?<=\\p{L}) ?\\d$");

    /**
     * The values of a price. "Sale price" and "Net price" are not amounts on purpose: the first depends on other
     * columns, and the second lacks the tax.
     */
    enum Field {
        SKU(
                "sku",
                "(variant|product|item|seller)sku|sku(code|id|no|number)|(article|item|product|part)(code|id|no|nr|number)"
                        + "|art(ikel)?(nr|nummer)|reference|referencia|codicearticolo"),
        CURRENCY("currency", "currency(code|iso|isocode)|curr|ccy|wa?e?hrung|devise|moneda|divisa|valuta"),
        AMOUNT(
                "amount|price|unitprice",
                "(regular|list|retail|selling|gross|variant|item)price|price(perunit|gross|(incl?|including)(tax|vat))"
                        + "|(brutto|einzel|verkaufs|stue?ck)?preis(brutto|inklmwst)?|betrag|prix(unitaire)?(ttc)?|montant"
                        + "|precio(unitario)?|importe|prezzo|prijs"),
        FROM(
                "from|start",
                "(date|price)?(valid|validity|effective|active)?(from|since|starts?|starting|begins?)(date|time)?(at|on)?"
                        + "|effective(date|at|on)?|firstday|(gue?ltig)?(ab|von)|beginn|startdatum"
                        + "|(datede)?debut|valable(du|apartirdu)|(valido)?desde|(fecha(de)?)?inicio|(valido)?dal"
                        + "|(geldig)?vanaf"),
        UNTIL(
                "until|to|end",
                "(date|price)?(valid|validity|effective|active)?(until|till?|to|through|thru|ends?|ending"
                        + "|expires|expiry|expiration)(date|time)?(at|on)?|lastday|(gue?ltig)?bis|ende|enddatum"
                        + "|(datede|fecha(de)?)?fin|valable(jusqu)?au|(valido)?hasta|valido(fino)?al|(geldig)?tot"),
        NAME("name", "(product|item|article|artikel|produkt)name|(artikel|produkt)?bezeichnung"),
        /** "Tax" and "VAT" alone can also be amounts or tax classes, so {@link TaxColumn} examines the cells too. */
        TAX_RATE(
                "taxrate",
                "(taux(de)?|aliquota|tipo(de)?)?" + TaxColumn.TAX
                        + "(rate|satz|tarief)?(in)?(percent(age)?|pct|prozent)?");

        private final Pattern standard;
        private final Pattern synonyms;

        Field(String standard, String synonyms) {
            this.standard = Pattern.compile("(valid)?(" + standard + ")(date)?");
            this.synonyms = Pattern.compile(synonyms);
        }

        /** Returns whether a price keeps its stored value if a file lacks this field. */
        boolean isInherited() {
            return this == NAME || this == TAX_RATE;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Heading of(String text) {
        for (Matcher word = WORD.matcher(text); text.length() < 200 && word.find(); ) {
            String sign = word.group(1);
            // Many codes are also words, so "Top price" and "TOP PRICE" name no currency, but "TOP price" does.
            boolean isAdjective = word.start() == 0
                    && sign.matches("[A-Za-z]{3}")
                    && (!sign.equals(CurrencySigns.normal(sign)) || text.equals(text.toUpperCase(Locale.ROOT)));
            boolean isUnit = UNIT.matcher(text.substring(0, word.end())).find();
            if (!isAdjective && !isUnit && CurrencySigns.isSign(sign)) {
                var priced = new Heading(
                        letters(text.substring(0, word.start()) + text.substring(word.end())),
                        sign.length() == 3 ? CurrencySigns.normal(sign) : sign);
                if (priced.names(Field.AMOUNT)) {
                    return priced;
                }
            }
        }
        return new Heading(letters(text), "");
    }

    /** Returns the words that play no part in recognizing a heading, although they may name a currency. */
    static List<String> foreignWords(String text) {
        return Stream.of(text.split("[^\\p{L}\\p{M}]+", -1))
                .filter(it -> !it.isEmpty() && letters(it).isEmpty())
                .toList();
    }

    /** Returns the words in lower-case ASCII letters and digits, without those in brackets. */
    static String words(String text) {
        return Normalizer.normalize(text.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " "), Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replace("ß", "ss")
                .replaceAll("\\p{M}|[(\\[][^()\\[\\]\\d]*[)\\]]", "")
                .replaceAll("[^a-z\\d]+", " ")
                .strip();
    }

    private static String letters(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z]", "");
    }

    /** Returns the code or sign in brackets, as in "RRP (EUR)", or an empty text. */
    static String currencyInBrackets(String text) {
        return IN_BRACKETS
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .filter(CurrencySigns::isSign)
                .findFirst()
                .orElse("");
    }

    /** Returns whether a heading has a number such as that in "Price ('000)" or "Price (€/100)". */
    static boolean hasScale(String text) {
        return HARMLESS_NUMBER.matcher(text).replaceAll("").chars().anyMatch(Character::isDigit);
    }

    /** Returns whether this can also be the heading of quantities or of line totals. */
    boolean isVagueAmount() {
        return letters.matches("amount|betrag|montant|importe");
    }

    boolean namesDescription() {
        return DESCRIPTION.matcher(letters).matches();
    }

    boolean names(Field field) {
        return field.standard.matcher(letters).matches()
                || field.synonyms.matcher(letters).matches();
    }

    boolean isStandardName(Field field) {
        return currency.isEmpty() && field.standard.matcher(letters).matches();
    }
}
