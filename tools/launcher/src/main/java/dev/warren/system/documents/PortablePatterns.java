package dev.warren.system.documents;

/**
 * Removes Unicode properties from regular expressions, because Python's module {@code re} cannot compile them. The
 * result matches every text that the original does, and the server refuses the rest.
 */
final class PortablePatterns {

    /** Surrogates are left out, because JavaScript may see a pair of them where the server sees one character. */
    private static final String NOT_CONTROL = "[^\\x00-\\x1f\\x7f-\\x9f";

    private static final String NOT_CONTROL_OR_SPACE = "[^\\x00-\\x20\\x7f-\\xa0";

    private PortablePatterns() {}

    /** @throws IllegalStateException if a property has no replacement */
    static String of(String expression) {
        String portable = expression
                .replace("[^\\p{Cc}\\p{Cs}\\p{Z}", NOT_CONTROL_OR_SPACE)
                .replace("[^\\p{Cc}\\p{Cs}", NOT_CONTROL)
                .replace("\\p{Z}*", NOT_CONTROL + "]*")
                // Anything but the ASCII characters that are no letter or digit.
                .replace("[\\p{L}\\p{M}\\p{N}]", "[^\\x00-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]")
                .replace("[\\p{L}\\p{M}\\p{N}-]", "[^\\x00-\\x2c\\x2e\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\xa0]");
        if (portable.contains("\\p{") || portable.contains("\\P{")) {
            throw new IllegalStateException(
                    "Generated clients cannot compile the pattern %s. Add a replacement to PortablePatterns"
                            .formatted(expression));
        }
        return portable;
    }
}
