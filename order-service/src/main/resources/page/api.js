// Calls the shop's HTTP API. The token stays in this tab and is sent only to the page's own origin.

import {inPageWords} from "./refusals.js";

const TOKEN = "warren.token";
const READ_TIMEOUT_MILLIS = 15_000;

export const token = () => sessionStorage.getItem(TOKEN) ?? "";

/** Drops what cannot be part of a header, such as the line breaks of a pasted token. */
export const cleanToken = (text) => text.trim().replace(/^Bearer\s+/i, "").replace(/[^!-~]/g, "");

let isTokenRefused = false;

export function setToken(text) {
  sessionStorage.setItem(TOKEN, cleanToken(text));
  isTokenRefused = false;
}

/** Fails all calls until there is a new token. The server counts refused calls against a rate limit that signing in needs. */
export const stopUsingToken = () => (isTokenRefused = true);

let onRefusedToken = () => {};

/** Lets a page without the live feed learn that its token has expired. */
export const whenTokenIsRefused = (listener) => (onRefusedToken = listener);

/**
 * A failed call. The status is 0 if there was no response, `retryAfter` is in seconds, and `body` is the response's JSON.
 * `hasChallenge` is whether the response asks for credentials, and `isForwarded` whether it comes from behind the gateway.
 */
export class Problem extends Error {
  constructor(message, {status = 0, retryAfter = null, hasChallenge = false, isForwarded = false, body = {}} = {}) {
    super(message);
    Object.assign(this, {name: "Problem", status, retryAfter, hasChallenge, isForwarded, body});
  }
}

/** Resolves a path against the page, which can be under a proxy's path prefix. */
const resolve = (path) => new URL(path.replace(/^\//, ""), document.baseURI);

/** Throws the Problem of a call whose response did not arrive. */
function unanswered(method, error) {
  if (error.name === "AbortError") throw error;
  const what = error.name === "TimeoutError" ? "The service did not answer in time." : "The shop does not answer.";
  throw new Problem(method === "GET" ? what : `${what} It is unknown whether the action was carried out.`);
}

/** Returns the response as soon as it begins. Throws a Problem, or an AbortError if the signal aborts the call. */
export async function request(method, path, {body, headers, signal, isAnonymous} = {}) {
  if (isTokenRefused && !isAnonymous) throw new Problem("Your session has ended.", {status: 401});
  const response = await fetch(resolve(path), {
    method, signal, cache: "no-store", body: JSON.stringify(body),
    headers: {...headers, ...(token() && !isAnonymous && {Authorization: `Bearer ${token()}`}), ...(body && {"Content-Type": "application/json"})},
  }).catch((error) => unanswered(method, error));
  if (response.ok) return response;
  const {status} = response;
  if (status === 401 && !isAnonymous && !isTokenRefused) onRefusedToken();
  const problem = await response.json().catch(() => ({}));
  throw new Problem(inPageWords(problem) ?? `The request failed with HTTP status ${status}.`, {
    status, retryAfter: Number(response.headers.get("Retry-After")) || null, body: problem,
    hasChallenge: response.headers.has("WWW-Authenticate"), isForwarded: response.headers.has("X-Warren-Route"),
  });
}

async function call(method, path, options) {
  const response = await request(method, path, options);
  const text = await response.text().catch((error) => unanswered(method, error));
  return text && /json/.test(response.headers.get("Content-Type")) ? JSON.parse(text) : text;
}

/** Each method returns the response's body: JSON as an object, anything else as text. */
export const api = {
  get: (path, timeoutMillis = READ_TIMEOUT_MILLIS) => call("GET", path, {signal: AbortSignal.timeout(timeoutMillis)}),
  post: (path, body, headers) => call("POST", path, {body, headers}),
  put: (path, body, headers) => call("PUT", path, {body, headers}),
  patch: (path, body, headers) => call("PATCH", path, {body, headers}),
  delete: (path, headers) => call("DELETE", path, {headers}),
};

/** The code with which the production deployment's proxy refuses a path. */
export const NOT_PUBLISHED = "NOT_PUBLISHED";

let hidesInstances = false;

/**
 * Returns `attempt(path)` for a path of one instance, where an attempt resolves to {data} or {problem}. The production
 * deployment publishes no instance ids, but runs one instance of each service, so there the service's name will do.
 */
export async function atInstance({id, name}, path, attempt) {
  if (!hidesInstances) {
    const result = await attempt(`/services/${id}${path}`);
    if (result.problem?.body?.code !== NOT_PUBLISHED) return result;
    hidesInstances = true;
  }
  return attempt(`/services/${encodeURIComponent(name)}${path}`);
}

/** Reads from a service whose outage must not hide the rest of a view. Returns {data} or {problem}. */
export const tryGet = (path, options) => call("GET", path, {...options, signal: AbortSignal.timeout(5000)}).then((data) => ({data}), (problem) => ({problem}));
