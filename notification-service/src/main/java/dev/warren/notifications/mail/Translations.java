package dev.warren.notifications.mail;

import dev.warren.notifications.mail.TemplateFolder.Texts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The languages in which the shop sends emails. */
final class Translations {

    private static final Translation ENGLISH = Translation.bundled("/mail/");
    private static final Map<String, Translation> BUNDLED =
            Map.of("en", ENGLISH, "de", Translation.bundled("/mail/de/"));

    private final Translation ofShop;
    private final Map<String, Translation> byLocale = new HashMap<>();

    /** @param folder null if the shop has no templates of its own */
    Translations(String shopLocale, @Nullable Texts folder) {
        String shopLanguage = LanguageTags.language(shopLocale);
        Translation fallback = BUNDLED.getOrDefault(shopLanguage, ENGLISH);
        if (folder == null) {
            ofShop = fallback;
            byLocale.putAll(BUNDLED);
            return;
        }
        // A bundled language without a subfolder is not offered: its emails would lack the shop's name and wording.
        ofShop = fallback.with(own(folder, shopLocale, shopLanguage));
        var offered = new HashSet<>(folder.subfolders().keySet());
        offered.add(shopLanguage);
        for (String locale : offered) {
            Translation base = BUNDLED.getOrDefault(LanguageTags.language(locale), ofShop);
            byLocale.put(locale, base.with(own(folder, locale, shopLanguage)));
        }
    }

    /** Returns the shop's files for a locale. Those in {@code de-CH} replace those in {@code de}. */
    private static Map<String, String> own(Texts folder, String locale, String shopLanguage) {
        var texts = new HashMap<String, String>();
        if (LanguageTags.language(locale).equals(shopLanguage)) {
            texts.putAll(folder.top());
        }
        for (String tag : LanguageTags.fallbacks(locale).reversed()) {
            texts.putAll(folder.subfolders().getOrDefault(tag, Map.of()));
        }
        return texts;
    }

    /** @param locale the order's */
    Translation of(@Nullable String locale) {
        return LanguageTags.lookUp(locale, byLocale).orElse(ofShop);
    }
}
