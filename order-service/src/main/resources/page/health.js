// What a service says of itself, in words. Pure.

import {plural} from "./console/format.js";

export const WELL = "healthy";

/** What is not as it should be, most important first; "well" if nothing is. `health` is the body of /health. */
export function inWords({ status = "UNKNOWN", details }) {
  // A secured instance gives no details to a caller without a token.
  const told = details?.messaging?.details;
  const troubles = told && typeof told === "object" ? ofMessaging(told) : told ? [String(told)] : [];
  if (troubles.length > 0) {
    return troubles.join("; ");
  }
  return status === "UP" ? WELL : `reports status ${status}${ofOthers(details ?? {})}`;
}

/** Returns which of "broker" and "database" an instance cannot reach. */
export function unreachable({details}) {
  const reported = details?.messaging?.details;
  return ["broker", "database"].filter((name) => reported?.[name] && reported[name] !== "up");
}

function ofMessaging({ database, broker, publishing, outboxPending = 0, outbox, consuming = "yes", ...others }) {
  const wait = outbox ? `outbox: ${outbox}` : `${plural(outboxPending, "message")} waiting in the outbox`;
  const troubles = [
    database !== "up" && `the database is unavailable, so requests are rejected (${database})`,
    broker !== "up" && `the broker is unavailable (${broker}); ${wait}`,
    broker === "up" && publishing === false && `messages cannot be published; ${wait}`,
    ...Object.entries(others)
      .filter(([, value]) => typeof value === "string" && value !== "up")
      .map(([name, value]) => `${name}: ${value}`),
  ].filter(Boolean);
  // An operator's pause has its own badge and alert.
  return troubles.length > 0 || ["yes", "paused: by an operator"].includes(consuming) ? troubles : [`not consuming messages (${consuming})`];
}

function ofOthers(details) {
  const down = Object.entries(details).filter(([, it]) => it.status && it.status !== "UP").map(([name]) => name);
  return down.length > 0 ? `: ${down.join(", ")}` : "";
}
