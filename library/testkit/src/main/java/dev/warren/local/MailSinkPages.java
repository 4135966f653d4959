package dev.warren.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the mail sink shows: a page for people, and JSON with Mailpit's names for programs. */
record MailSinkPages(Mailbox mailbox) implements HttpHandler {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LIMIT = Pattern.compile("(?:^|&)limit=(\\d{1,6})(?:&|$)");
    private static final Pattern HTML_PART = Pattern.compile("/view/(\\d{1,18})\\.html");
    private static final int DEFAULT_LIMIT = 50;
    private static final int PAGE_LIMIT = 1_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM d, yyyy, HH:mm:ss z", Locale.US).withZone(ZoneId.systemDefault());

    /** The colours and measures are those of the console's {@code warren.css}, which the test kit does not contain. */
    private static final String STYLE = """
            :root { color-scheme: light dark; --line: light-dark(#e0e6e5, #283232); --muted: light-dark(#566563, #9aaba8); }
            body { margin: 0; background: light-dark(#f5f7f7, #0e1313); color: light-dark(#15201f, #e6edec); overflow-wrap: anywhere;
              font: 14px/1.5 Inter, system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif; }
            main { max-width: 860px; margin: 0 auto; padding: 24px 16px; }
            h1, strong { margin: 0; font-weight: 600; }
            h1 { font-size: 24px; }
            p, small { margin: 0; color: var(--muted); }
            small { display: block; font-size: 12.5px; }
            a { color: light-dark(#0b6e5f, #5cc9b5); }
            ul { padding: 0; border: 1px solid var(--line); border-radius: 10px; background: light-dark(#fff, #161d1d); list-style: none; overflow: hidden; }
            li + li { border-top: 1px solid var(--line); }
            summary, li p { padding: 10px 18px; }
            summary { cursor: pointer; outline-offset: -2px; }
            pre { margin: 0; padding: 14px 18px; background: light-dark(#f3f6f6, #111717); font: inherit; white-space: pre-wrap; }
            iframe { display: block; width: 100%; height: 440px; border: 0; border-top: 1px solid var(--line); background: #fff; color-scheme: light; }
            """;

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Matcher htmlPart = HTML_PART.matcher(path);
            if (!exchange.getRequestMethod().equals("GET")) {
                answer(exchange, 405, "text/plain", "Only GET is supported\n");
            } else if (path.equals("/api/v1/messages")) {
                json(exchange, limit(exchange));
            } else if (htmlPart.matches()) {
                htmlPart(exchange, Long.parseLong(htmlPart.group(1)));
            } else if (path.equals("/")) {
                // A link in an email would otherwise load another site into its frame.
                exchange.getResponseHeaders().set("Content-Security-Policy", "frame-src 'self'");
                answer(exchange, 200, "text/html", page(Math.min(limit(exchange), PAGE_LIMIT)));
            } else {
                answer(
                        exchange,
                        404,
                        "text/plain",
                        "Not found. The available paths are / and /api/v1/messages?limit=" + DEFAULT_LIMIT + "\n");
            }
        }
    }

    /** The policy also applies if the part is opened outside its frame. */
    private void htmlPart(HttpExchange exchange, long id) throws IOException {
        Optional<String> html = mailbox.html(id);
        if (html.isEmpty()) {
            answer(exchange, 404, "text/plain", "That email has no HTML part, or it is no longer kept\n");
            return;
        }
        exchange.getResponseHeaders()
                .set(
                        "Content-Security-Policy",
                        "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:");
        exchange.getResponseHeaders().set("X-DNS-Prefetch-Control", "off");
        answer(exchange, 200, "text/html", html.get());
    }

    private String frame(ReceivedMail mail) {
        return mailbox.html(mail.id()).isEmpty()
                ? ""
                : "<iframe sandbox loading=\"lazy\" title=\"HTML part of email %1$s\" src=\"/view/%1$s.html\"></iframe>"
                        .formatted(mail.id());
    }

    private static int limit(HttpExchange exchange) {
        String query = exchange.getRequestURI().getRawQuery();
        Matcher matcher = LIMIT.matcher(query == null ? "" : query);
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : DEFAULT_LIMIT;
    }

    /** Streamed: ten thousand mails as one text would fill a small heap. */
    private void json(HttpExchange exchange, int limit) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
        exchange.sendResponseHeaders(200, 0);
        var messages = mailbox.newest(limit).stream().map(MailSinkPages::message);
        JSON.writeValue(exchange.getResponseBody(), Map.of("total", mailbox.total(), "messages", messages.iterator()));
    }

    private static Map<String, Object> message(ReceivedMail mail) {
        return Map.of(
                "ID", Long.toString(mail.id()),
                "MessageID", mail.messageId().replaceAll("^<|>$", ""),
                "From", Map.of("Address", mail.from()),
                "To",
                        mail.to().stream()
                                .map(address -> Map.of("Address", address))
                                .toList(),
                "Subject", mail.subject(),
                "Created", mail.created().toString(),
                "Text", mail.text());
    }

    private String page(int limit) {
        StringBuilder rows = new StringBuilder();
        for (ReceivedMail mail : mailbox.newest(limit)) {
            rows.append(
                    "<li><details><summary><strong>%s</strong><small>To %s · <time datetime=\"%s\">%s</time></small></summary><pre>%s</pre>%s</details>\n"
                            .formatted(
                                    escaped(mail.subject()),
                                    escaped(String.join(", ", mail.to())),
                                    mail.created(),
                                    TIME.format(mail.created()),
                                    escaped(mail.text()),
                                    frame(mail)));
        }
        return """
                <!doctype html>
                <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
                <title>Mailbox</title>
                <style>%s</style>
                <main><h1>Mailbox</h1>
                <p>Emails received: %s. The newest %s are kept. None is delivered to its recipient. <a href="/api/v1/messages">As JSON</a></p>
                <ul>%s</ul></main></html>
                """.formatted(
                STYLE, mailbox.total(), mailbox.capacity(), rows.isEmpty() ? "<li><p>No emails yet.</p>" : rows);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static void answer(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
