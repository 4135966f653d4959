// Turns numbers, times and JSON into readable text.

export const number = (value) => value.toLocaleString("en-US");

export const plural = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

export const rate = (perSecond) => number(Number(perSecond.toFixed(perSecond < 10 ? 1 : 0)));

/** Turns TO_COMPENSATE into "To compensate". */
export const words = (constant) => constant[0] + constant.slice(1).toLowerCase().replaceAll("_", " ");

const PAST = {RETRY: "Retried", CANCEL: "Cancelled", SKIP: "Skipped", MARK_COMPENSATED: "Marked compensated"};

/** Describes an entry of an audit log. */
export const doneBy = (action, actor) => `${PAST[action] ?? words(action)} by ${actor}`;

/** Shortens a failure reason to the exception's simple name and its message. */
export const brief = (reason) => reason.replace(/^(cannot be handled: )?([a-z]\w*\.)+(?=[A-Z])/, "");

const UNITS = [[86_400_000, "d"], [3_600_000, "h"], [60_000, "min"], [1000, "s"]];

export function duration(millis) {
  if (millis > 0 && millis < 0.9995) return `${Math.round(millis * 1000)} µs`;
  const [size, unit] = UNITS.find(([least]) => millis >= least) ?? [1, "ms"];
  const value = millis / size;
  return `${number(Number(value.toFixed(value < 10 && size <= 1000 ? 1 : 0)))} ${unit}`;
}

export function relative(instant) {
  const ahead = Math.round((new Date(instant) - Date.now()) / 1000) * 1000;
  if (Math.abs(ahead) < 2000) return "now";
  return ahead > 0 ? `in ${duration(ahead)}` : `${duration(-ahead)} ago`;
}

/** Returns a query string without the parameters that are null. */
export const query = (parameters) =>
  new URLSearchParams(Object.entries(parameters ?? {}).filter(([, value]) => value != null)).toString();

export const absolute = (instant) =>
  new Date(instant).toLocaleString("en-US", {dateStyle: "medium", timeStyle: "medium", hourCycle: "h23"});

/** Indents JSON without converting its values, because JavaScript would round large numbers. Other text is unchanged. */
export function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = () => "\n" + "  ".repeat(Math.min(depth, 20));
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === "{" || token === "[") return depth++, token + line();
    if (token === "}" || token === "]") return depth--, line() + token;
    if (token === ",") return token + line();
    return token === ":" ? ": " : token.trim();
  });
}
