package dev.warren.system.prices;

import dev.warren.system.prices.RawWorkbook.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates the values, formulas and formats of amounts. The formulas have no result yet. */
record GeneratedCells(Random random) {
    private static final String ORDINARY = """
            General|0|0.00|#,##0|#,##0.00|#,##0.00\\ "€"|#,##0.00\\ [$€-407];[Red]\\-#,##0.00\\ [$€-407]|[$€-1809]#,##0.00
            #,##0.00;\\-#,##0.00;|#,##0.00_);\\(#,##0.00\\)|0.00;;;@|"€"\\ #,##0.00;"€"\\ \\-#,##0.00|#,##0.00\\ [$EUR]
            _-* #,##0.00\\ "€"_-;\\-* #,##0.00\\ "€"_-;_-* "-"??\\ "€"_-;_-@_-|_(* #,##0_);_(* \\(#,##0\\);_(* "-"_);_(@_)
            """;
    private static final String DIGITS = """
            0|0.0|0.00|0.00|0.000|#,##0|#,##0.00|#,##0.00|#|#.##|#.00|0.0#|#,###|#,###.00|0,000|00000|?.??|??0.00|General
            #\\ ##0.00|#\\ ###\\ ##0|0"."00|0","00|0\\.00|#"."##0|#\\,##0|#"'"##0.00|000\\-000|0%|0.0,|0.00E+00|# ?/?
            """;
    private static final String BEFORE = """
            "€"|€|"EUR "|"EUR."|[$€-2]\\ |[$$-409]|"$"|_(|* |"-"|\\-|"1"|"2 for "|"ca. "|"a;b "|"#"|"@"|"General "|"0."|[$-409]
            """;
    private static final String AFTER = """
            " €"|\\ €| €|" Euro"|\\ [$€-40C]|" USD"|_)|",-"|".-"|".99"|",99"|"0"|" per 100 g"|"%"|" DM"|"k"|"-"|\\ \\E\\U\\R|" ;"|""
            """;
    private static final String NO_DIGITS = """
            |"-"|\\-|"–"|"-"??|"free"|"on request"|" "|#|#.##|"0.00"|"n/a"|"€ -"|""
            """;
    private static final String FORMULAS = """
            Z1|Z1|%1$s*1.19|ROUND(%1$s*1.19,2)|%1$s/3|%1$s-%1$s|%1$s+0.1+0.2|SUM(Y1:Z1)|%1$s/Z1|NA()|IF(Z1="","",Z1)
            IF(Z1=0,"-",Z1)|IFERROR(VLOOKUP("x",Y1:Z2,2,0),0)|INDEX(Y1:Z2,2,2)|TEXT(%1$s,"0.00")|%1$s&" €"|%1$s>1
            """;

    List<Value> next(int count) {
        return Stream.generate(this::cell).limit(count).toList();
    }

    private Value cell() {
        String number = number();
        return switch (random.nextInt(10)) {
            case 0 -> new Value("inlineStr", pick("12.50|12,50 €|-|0|on request"), format(), "");
            case 1, 2, 3 -> new Value("", "", format(), pick(FORMULAS).formatted(number));
            default -> new Value("n", number, format(), "");
        };
    }

    private String number() {
        return random.nextInt(4) == 0
                ? pick("0|0|0|0.004|0.005|0.4|0.5|1.005|2.675|999.995|1000|1250|-0.001|-12.5")
                : BigDecimal.valueOf(random.nextLong(1, (long) Math.pow(10, random.nextInt(1, 9))), random.nextInt(4))
                        .toPlainString();
    }

    private String format() {
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> pick(ORDINARY);
            case 3, 4 -> section();
            case 5 -> section() + ";" + section();
            case 6 -> section() + ";" + section() + ";" + pick(NO_DIGITS);
            case 7 -> section() + ";;" + pick(NO_DIGITS) + ";" + pick("@|@|@\" €\"|\"text\"|");
            case 8 -> condition() + pick(NO_DIGITS + "0.00|0") + ";" + section();
            default -> condition() + section() + ";" + sometimes(condition()) + section() + ";" + section();
        };
    }

    private String section() {
        return sometimes(pick("[Red]|[Blue]|[Color10]"))
                + sometimes(pick(BEFORE))
                + pick(DIGITS)
                + sometimes(pick(AFTER));
    }

    private String condition() {
        return "[" + pick("=|=|<|>|<=|>=|<>") + pick("0|0|1|0.01|1000") + "]";
    }

    private String sometimes(String text) {
        return random.nextInt(3) == 0 ? text : "";
    }

    private String pick(String choices) {
        String[] all = choices.replaceFirst("\n$", "").split("[|\n]", -1);
        return all[random.nextInt(all.length)];
    }
}
