package dev.warren.system.prices;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/** Finds currencies that a text names in words. The names are the JDK's, in the languages whose headings are known. */
final class CurrencyNames {
    private static final List<Locale> LANGUAGES =
            Stream.of("en", "de", "fr", "es", "it", "nl").map(Locale::of).toList();
    /** These name money wherever they stand, unlike "pound" and "real". */
    private static final Pattern MONEY =
            Pattern.compile("dollar[io]?|dolare?|franc|franken|yen|yuan|renminbi|rupee|kron(a|en|er|or)|zloty");

    private static final Pattern SEPARATOR = Pattern.compile("\\P{L}+");
    private static final Pattern MARK_OR_PLURAL = Pattern.compile("\\p{M}|(?<=\\p{L}{3})s(?!\\p{L})");
    private static final Map<String, String> CODES = new HashMap<>();
    private static final Set<String> NOUNS = new HashSet<>(Set.of("sterling", "pfund"));

    static {
        for (CurrencyUnit currency : CurrencyUnit.registeredCurrencies()) {
            if (!currency.isPseudoCurrency()) {
                List<List<String>> names = names(currency);
                // A single word such as "euro" is a name, but the JDK also falls back to a code such as ALL.
                names.stream()
                        .map(it -> String.join(" ", it))
                        .filter(it -> it.length() > 3)
                        .forEach(it -> CODES.putIfAbsent(it, currency.getCode()));
                names.stream().limit(1).forEach(it -> NOUNS.add(it.getLast()));
            }
        }
    }

    private CurrencyNames() {}

    /** Returns a code for each full name such as "Swiss francs", and the word itself for one such as "francs". */
    static List<String> within(String text) {
        List<String> words = words(text);
        var found = new ArrayList<String>();
        for (int i = 0; i < words.size(); i++) {
            for (int end = i + 1; end <= Math.min(i + 4, words.size()); end++) {
                String code = CODES.get(String.join(" ", words.subList(i, end)));
                if (code != null) {
                    found.add(code);
                }
            }
            String word = words.get(i);
            if (MONEY.matcher(word).matches()
                    || (NOUNS.contains(word) && i > 0 && words.get(i - 1).matches("in|en"))) {
                found.add(word);
            }
        }
        return found;
    }

    /** Only the beginning of a word is compared, because its ending varies, as in krona and kronor. */
    static boolean canMean(String word, CurrencyUnit currency) {
        String stem = word.substring(0, Math.min(4, word.length()));
        return names(currency).stream().flatMap(List::stream).anyMatch(it -> it.startsWith(stem));
    }

    private static List<List<String>> names(CurrencyUnit currency) {
        return Currency.getAvailableCurrencies().stream()
                .filter(it -> it.getCurrencyCode().equals(currency.getCode()))
                .flatMap(it -> LANGUAGES.stream().map(language -> words(it.getDisplayName(language))))
                .toList();
    }

    private static List<String> words(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
        return SEPARATOR
                .splitAsStream(MARK_OR_PLURAL.matcher(plain).replaceAll(""))
                .filter(it -> !it.isEmpty())
                .toList();
    }
}
