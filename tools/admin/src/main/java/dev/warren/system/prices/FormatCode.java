package dev.warren.system.prices;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cell's format, which has up to four sections: for positive numbers, negative numbers, zero and text. Apache POI's
 * formatters are no substitute: they skip empty sections and alter literal text, so they show other prices.
 *
 * @param numbers the sections for numbers; none if one is not understood, because a spreadsheet may then drop them all
 */
record FormatCode(String code, List<FormatSection> numbers, FormatSection text) {
    private static final Pattern SECTION = Pattern.compile("\\G((?:\"[^\"]*+\"|[\\\\_*].|[^;])*+);", Pattern.DOTALL);

    static FormatCode of(String code) {
        var sections = new ArrayList<FormatSection>();
        for (Matcher section = SECTION.matcher((code.isEmpty() ? "General" : code) + ";"); section.find(); ) {
            sections.add(FormatSection.of(section.group(1)));
        }
        int count = Math.min(3, sections.size());
        FormatSection text = FormatSection.of("@");
        if (sections.size() > 3) {
            text = sections.get(3);
        } else if (count > 0 && sections.getLast().pattern().contains("@")) {
            text = sections.get(--count);
        }
        List<FormatSection> numbers =
                count == 0 && text.keepsText() ? List.of(FormatSection.of("General")) : sections.subList(0, count);
        // LibreOffice rejects a percentage with a currency.
        boolean isUnderstood = !code.matches("(?=.*%).*\\[\\$[^-].*")
                && numbers.stream()
                        .allMatch(it -> it.isDate() || it.show(BigDecimal.ONE).isPresent());
        return new FormatCode(code, isUnderstood ? numbers : List.of(), text);
    }

    /** Returns the section that shows a number, or nothing if spreadsheets do not agree on it. */
    Optional<FormatSection> section(BigDecimal number) {
        if (numbers.isEmpty() || (number.signum() == 0 && numbers.size() == 2 && code.contains("[>0]"))) {
            return Optional.empty();
        }
        if (numbers.stream().allMatch(it -> it.condition() == null)) {
            int index = number.signum() < 0 ? 1 : number.signum() == 0 ? 2 : 0;
            return Optional.of(index < numbers.size() ? numbers.get(index) : numbers.getFirst())
                    .map(it -> index == 1 && numbers.size() == 1 ? it.withMinus() : it);
        }
        if (number.signum() < 0 || numbers.getFirst().condition() == null) {
            return Optional.empty();
        }
        // The last section takes all remaining numbers. One before it that has no condition takes the negative ones.
        return numbers.stream()
                .limit(2)
                .filter(it -> it.condition() != null && it.condition().test(number))
                .findFirst()
                .or(() -> Optional.of(numbers.getLast()).filter(it -> it.condition() == null));
    }
}
