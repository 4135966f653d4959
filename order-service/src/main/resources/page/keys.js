/** Returns random hexadecimal digits. crypto.randomUUID is missing on a page that is served without HTTPS. */
export const randomKey = (bytes = 16) =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, "0")).join("");
