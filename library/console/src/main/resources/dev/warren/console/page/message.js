// The cards for the body and the headers of a message.
import {indented, plural} from "./format.js";
import {card, code, detail, facts, mono} from "./parts.js";

export const messageCards = ({contentType, headers, body, bodyBase64, bodySize, truncated}) => [
  card("Body", code("Body", body == null ? bodyBase64 : indented(body)), detail(
    [contentType, plural(bodySize, "byte"), body == null && "shown in Base64", truncated && "only the first part is shown"]
      .filter(Boolean).join(" · "))),
  card("Headers", facts(Object.entries(headers).map(([name, value]) => [name, mono(value)]))),
];
