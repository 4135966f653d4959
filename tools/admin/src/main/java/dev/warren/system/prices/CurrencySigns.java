package dev.warren.system.prices;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/** The codes, signs and names with which people write a currency. */
final class CurrencySigns {
    private static final Map<String, CurrencyUnit> BY_CODE = CurrencyUnit.registeredCurrencies().stream()
            .collect(Collectors.toMap(CurrencyUnit::getCode, Function.identity()));

    /** The signs that suffice to identify a currency. Any other, such as $, ¥ or kr, can only confirm one. */
    private static final Map<String, String> CODES = Stream.of(
                    "€=EUR EURO=EUR EUROS=EUR £=GBP US$=USD CA$=CAD A$=AUD NZ$=NZD HK$=HKD R$=BRL ZŁ=PLN KČ=CZK 円=JPY"
                            .split(" "),
                    "₹=INR ₪=ILS ₺=TRY ₴=UAH ₽=RUB ₩=KRW ฿=THB ₫=VND".split(" "))
            .flatMap(Stream::of)
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));

    /** The signs that all currencies with this word in their name share. */
    private static final Map<String, String> SHARED = Map.of(
            "Dollar", "$", "Pound", "£", "Franc", "Fr", "Rupee", "Rs", "Kron", "kr", "Leu", "lei", "Ruble", "руб",
            "Yuan", "元");

    /** These codes and signs are also everyday words. */
    private static final Set<String> WORDS =
            Set.of("ALL AMD BAM BOB COP CUP FT GEL MAD MOP PEN PHP RON RUB SOS TOP TRY".split(" "));

    private static final Pattern IN_TEXT = Pattern.compile(
            "(?<lead>[(\\[] ?|(?<!\\p{L})(?i:in|en) (?:US )?)?(?<![\\p{L}\\p{M}])(?<sign>[A-Z]{0,2}\\p{Sc}|\\p{L}++)|\\p{Sc}");

    private static final Pattern IGNORED = Pattern.compile("[. \\p{Cf}]");

    private static final Map<CurrencyUnit, Set<String>> NAMES = new ConcurrentHashMap<>();

    private CurrencySigns() {}

    /** Returns the currency with this code, which must be in upper case. */
    static Optional<CurrencyUnit> ofCode(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    /** Returns the currency that a code or an unambiguous sign stands for. */
    static Optional<CurrencyUnit> identify(String sign) {
        return ofCode(CODES.getOrDefault(normal(sign), sign));
    }

    /** Returns whether a word stands for any currency. */
    static boolean isSign(String word) {
        return identify(normal(word)).isPresent()
                || normal(word).matches("[A-Z]*\\p{Sc}|KR|FR|FT|RS|LEI|РУБ|元|DOLLARS?");
    }

    /** Returns the currencies that a text mentions. "TOP SELLERS" mentions none, but "Prices in TOP" does. */
    static List<String> within(String text) {
        var signs = new ArrayList<String>();
        for (Matcher found = IN_TEXT.matcher(text); found.find(); ) {
            String sign = Objects.requireNonNullElse(found.group("sign"), found.group());
            boolean isLed = found.group("lead") != null;
            boolean isUpperCase = sign.equals(normal(sign));
            boolean isWord = WORDS.contains(normal(sign));
            if (isSign(sign) && (isWord ? isLed && isUpperCase : isLed || isUpperCase || sign.equals(text))) {
                signs.add(normal(sign));
            }
        }
        return signs;
    }

    static boolean canMean(String sign, CurrencyUnit currency) {
        return identify(sign).equals(Optional.of(currency))
                || NAMES.computeIfAbsent(currency, CurrencySigns::names).contains(normal(sign));
    }

    private static Set<String> names(CurrencyUnit currency) {
        String code = currency.getCode();
        String name = currency.toCurrency().getDisplayName(Locale.US);
        var names = new HashSet<>(Set.of(currency.getSymbol(Locale.US).replaceAll("[A-Z]", "")));
        names.add(name);
        names.addAll(name.contains("Dollar") ? Set.of("Dollar", "Dollars") : Set.of());
        SHARED.forEach((word, sign) -> names.add(name.contains(word) ? sign : ""));
        Locale.availableLocales()
                .filter(it -> currency.getCountryCodes().contains(it.getCountry()) || it.equals(Locale.US))
                .forEach(it -> names.add(currency.getSymbol(it)));
        return names.stream()
                .flatMap(it -> Stream.of(it, code, code + it, it + code))
                .map(CurrencySigns::normal)
                .collect(Collectors.toSet());
    }

    static String normal(String sign) {
        return IGNORED.matcher(Normalizer.normalize(sign, Normalizer.Form.NFKC))
                .replaceAll("")
                .toUpperCase(Locale.ROOT);
    }
}
