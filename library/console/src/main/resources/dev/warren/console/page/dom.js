// Builds and updates elements. Strings always become text nodes, so markup in a message stays text.

const SVG_TAGS = new Set(["svg", "svg:a", "circle", "g", "marker", "path", "rect", "text", "tspan"]);

/** Creates an element. An attribute whose name starts with "on" is a listener; false and null are left out. */
export function h(tag, attributes, ...children) {
  const element = SVG_TAGS.has(tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", tag.replace("svg:", ""))
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name.startsWith("on")) element[name] = value;
    else if (value !== false && value != null) setAttribute(element, name, value === true ? "" : value);
  }
  element.append(...nodes(children).map((it) => (typeof it === "string" ? asShown(it, tag) : it)));
  return element;
}

/** The embeddings, overrides and isolates of UAX #9. One that is left open would reverse the text after it. */
const DIRECTION_CONTROLS = /[\u202A-\u202E\u2066-\u2069]/g;
const ISOLATED_OR_CONTROL = /(\u2068[^\u202A-\u202E\u2066-\u2069]*\u2069)|[\u202A-\u202E\u2066-\u2069]/g;
const RIGHT_TO_LEFT = /[\u0590-\u08FF\u200F\uFB1D-\uFDFF\uFE70-\uFEFC\u{10800}-\u{10FFF}\u{1E800}-\u{1EFFF}]/u;

/** Text that is edited stays as it is, and data shows the controls as JSON escapes. Other text loses them. */
function asShown(text, tag) {
  if (tag === "textarea") return text;
  if (tag === "pre") return text.replace(DIRECTION_CONTROLS, (it) => `\\u${it.charCodeAt(0).toString(16)}`);
  return text.replace(ISOLATED_OR_CONTROL, "$1");
}

/** Returns a user's text for use within a line. A word in Hebrew or Arabic would otherwise pull a following number to its other side. */
export function isolated(text) {
  const plain = text.replace(DIRECTION_CONTROLS, "");
  return RIGHT_TO_LEFT.test(plain) ? `\u2068${plain}\u2069` : plain;
}

// The content security policy forbids the style attribute, but not the style object.
function setAttribute(element, name, value) {
  if (name === "style") element.style.cssText = value;
  else element.setAttribute(name, value);
}

const nodes = (content) => [content].flat(Infinity).filter((it) => it != null && it !== false && it !== "");

/**
 * Makes the children of an element equal to the content, and keeps the focus, selection and scroll positions.
 * The children of an element with the attribute `data-unmanaged` are left alone.
 */
export function patch(element, content) {
  const model = h("div", null, content);
  const focused = element !== document.activeElement && element.contains(document.activeElement) && document.activeElement;
  const twin = focused && alike(model, focused)[alike(element, focused).indexOf(focused)];
  patchChildren(element, model, pairs(lineage(twin, model), lineage(focused, element)));
  if (focused && !focused.isConnected) (twin?.isConnected ? twin : element.closest("[tabindex]"))?.focus({preventScroll: true});
}

const purpose = (control) => JSON.stringify([control.closest("[data-key]")?.dataset.key,
  control.getAttribute("href") ?? control.getAttribute("aria-label") ?? control.getAttribute("name") ?? control.textContent]);

const alike = (root, control) => [...root.querySelectorAll(control.localName)].filter((it) => purpose(it) === purpose(control));

const lineage = (node, root) => (!node || node === root ? [] : [...lineage(node.parentNode, root), node]);

const kind = (node) => `${node.nodeName} ${node.dataset?.key}`;

/** Maps the model's elements around the focus to the current ones, so that new content before them cannot take their place. */
const pairs = (wanted, current) => new Map(wanted.map(kind).join() === current.map(kind).join()
  ? wanted.map((next, depth) => [next, current[depth]]) : []);

function patchChildren(element, model, pinned) {
  const wanted = [...model.childNodes];
  const reserved = new Set(pinned.values());
  const spare = new Map();
  for (const node of [...element.childNodes].filter((it) => !reserved.has(it))) {
    spare.set(kind(node), [...(spare.get(kind(node)) ?? []), node]);
  }
  const children = wanted.map((next) => {
    const current = pinned.get(next) ?? spare.get(kind(next))?.shift();
    if (current?.nodeType === Node.ELEMENT_NODE) patchElement(current, next, pinned);
    else if (current && current.data !== next.data) current.data = next.data;
    return current ?? next;
  });
  [...spare.values()].flat().forEach((node) => node.remove());
  // An element that is moved loses the focus, so the others move around it.
  let place = element.firstChild;
  for (const child of children) {
    if (child === place || child.contains(document.activeElement)) place = child.nextSibling;
    else element.insertBefore(child, place);
  }
}

function patchElement(current, next, pinned) {
  for (const name of current.getAttributeNames()) {
    // The user has unfolded an open element.
    if (!next.hasAttribute(name) && name !== "open") current.removeAttribute(name);
  }
  for (const {name, value} of next.attributes) {
    if (current.getAttribute(name) !== value) setAttribute(current, name, value);
  }
  current.onclick = next.onclick;
  current.onsubmit = next.onsubmit;
  if (!next.hasAttribute("data-unmanaged")) patchChildren(current, next, pinned);
}
