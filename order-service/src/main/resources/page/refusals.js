// The API's refusals name fields and paths for programmers. This puts them into the words of the page.

const FIELDS = new Map([["q", "search text"], ["from", "first day"], ["to", "last day"], ["text", "note"], ["cursor", "position in the list"],
  ["line1", "street"], ["line2", "second line"], ["trackingUrl", "tracking URL"]]);

const label = (field) => FIELDS.get(field) ?? field.split(".").at(-1).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** Returns the message of a problem's JSON, or undefined if it has none. */
export function inPageWords({detail, title, field}) {
  const message = detail || title;
  if (field && message?.startsWith(`${field} `)) return `The ${label(field)}${message.slice(field.length)}`;
  return message?.replace(/^[a-z]+ /, (word) => word[0].toUpperCase() + word.slice(1));
}

export const damagedLink = () =>
  Object.assign(new Error("This link is damaged, or what it led to no longer exists. Choose a view from the menu."), {status: 404});

/** Returns a view whose link has an id or parameters. If the API refuses to load it, these are the cause. */
export const openedByLink = (view) => ({
  ...view,
  load: () => view.load().catch((problem) => {
    throw problem.body?.code && [400, 404, 405].includes(problem.status) ? damagedLink() : problem;
  }),
});
