package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The two forms in which an email is written. */
enum Markup {
    TEXT(".txt", "\n"),
    HTML(".html", "<br>");

    private final String extension;
    private final String lineBreak;

    Markup(String extension, String lineBreak) {
        this.extension = extension;
        this.lineBreak = lineBreak;
    }

    String file(String name) {
        return name + extension;
    }

    String join(List<String> lines) {
        return lines.stream().map(this::escape).collect(joining(lineBreak));
    }

    /** Returns a mutable copy. */
    Map<String, String> escape(Map<String, String> values) {
        var escaped = new HashMap<>(values);
        escaped.replaceAll((placeholder, value) -> escape(value));
        return escaped;
    }

    String escape(String text) {
        return switch (this) {
            case TEXT -> text;
            case HTML ->
                text.replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace("\"", "&quot;")
                        .replace("'", "&#39;");
        };
    }
}
