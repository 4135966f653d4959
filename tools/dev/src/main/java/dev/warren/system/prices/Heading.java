package dev.warren.system.prices;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/**
 * The heading of a column, which is recognized regardless of case, accents and punctuation.
 *
 * @param letters the heading in lower-case ASCII letters, without its currency
 * @param currency the currency in a heading such as "Price (EUR)"; otherwise empty
 */
record Heading(String letters, String currency) {
    private static final Pattern CURRENCY = Pattern.compile("(?i)(?:(?: in)?[ (\\[_]+([a-z]{3})|([€£]))[)\\]\" ]*$");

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
                        + "|(brutto|einzel|verkaufs|stue?ck)?preis|betrag|prix(unitaire)?(ttc)?|montant"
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
                        + "|(datede|fecha(de)?)?fin|valable(jusqu)?au|(valido)?hasta|valido(fino)?al|(geldig)?tot");

        private final Pattern standard;
        private final Pattern synonyms;

        Field(String standard, String synonyms) {
            this.standard = Pattern.compile("(valid)?(" + standard + ")(date)?");
            this.synonyms = Pattern.compile(synonyms);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Heading of(String text) {
        Matcher suffix = CURRENCY.matcher(text);
        if (suffix.find()) {
            String code = Amounts.code(suffix.group(1) == null ? suffix.group(2) : suffix.group(1));
            var priced = new Heading(letters(text.substring(0, suffix.start())), code);
            if (priced.names(Field.AMOUNT)
                    && CurrencyUnit.registeredCurrencies().stream()
                            .anyMatch(it -> it.getCode().equals(code))) {
                return priced;
            }
        }
        return new Heading(letters(text), "");
    }

    private static String letters(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z]", "");
    }

    /** Returns whether these cells name everything that a price requires. */
    static boolean isHeader(List<String> cells) {
        List<Heading> headings =
                cells.stream().filter(it -> it.length() < 200).map(Heading::of).toList();
        return Stream.of(Field.SKU, Field.AMOUNT)
                        .allMatch(field -> headings.stream().anyMatch(it -> it.names(field)))
                && headings.stream().anyMatch(it -> it.names(Field.CURRENCY) || !it.currency.isEmpty());
    }

    boolean names(Field field) {
        return field.standard.matcher(letters).matches()
                || field.synonyms.matcher(letters).matches();
    }

    boolean isStandardName(Field field) {
        return currency.isEmpty() && field.standard.matcher(letters).matches();
    }
}
