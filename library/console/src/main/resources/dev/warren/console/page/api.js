// The console's data source.
import {query} from "./format.js";
import {consoleSource} from "./source.js";

const READ_TIMEOUT_MILLIS = 15_000;

/** Returns the data source for the API at a URL. A failed call throws an Error with a `message` and a `status`. */
export function consoleApi(base) {
  async function call(path, options) {
    let response;
    try {
      response = await fetch(base + path, {redirect: "manual", ...options});
    } catch {
      throw new Error("The service does not answer.");
    }
    if (response.type === "opaqueredirect" || response.status === 401) {
      throw new Error("Your session has ended. Reload the page to sign in.");
    }
    const body = await response.json().catch(() => null);
    if (response.ok && body) return body;
    const message = body?.detail ?? `The service answered with status ${response.status}.`;
    throw Object.assign(new Error(message), {status: response.status});
  }

  const get = (path, parameters, timeout = READ_TIMEOUT_MILLIS) =>
    call(`${path}?${query(parameters)}`, {signal: AbortSignal.timeout(timeout)});

  // The application's CSRF token can change at any time, so each change asks for the current one.
  const post = async (path, parameters = {}) => call(path, {
    method: "POST",
    headers: {"Content-Type": "application/json", "X-Warren-Console": "1", ...(await get("session")).csrfHeaders},
    body: JSON.stringify(parameters),
  });

  return consoleSource(get, post);
}
