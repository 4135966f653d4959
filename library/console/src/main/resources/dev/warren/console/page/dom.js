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
  element.append(...nodes(children));
  return element;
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
  patchChildren(element, h("div", null, content));
}

function patchChildren(element, model) {
  const wanted = [...model.childNodes];
  wanted.forEach((next, index) => {
    const current = element.childNodes[index];
    if (!current) element.append(next);
    else if (current.nodeName !== next.nodeName || current.dataset?.key !== next.dataset?.key) current.replaceWith(next);
    else if (current.nodeType !== Node.TEXT_NODE) patchElement(current, next);
    else if (current.data !== next.data) current.data = next.data;
  });
  while (element.childNodes.length > wanted.length) element.lastChild.remove();
}

function patchElement(current, next) {
  for (const name of current.getAttributeNames()) {
    if (!next.hasAttribute(name)) current.removeAttribute(name);
  }
  for (const {name, value} of next.attributes) {
    if (current.getAttribute(name) !== value) setAttribute(current, name, value);
  }
  current.onclick = next.onclick;
  current.onsubmit = next.onsubmit;
  if (!next.hasAttribute("data-unmanaged")) patchChildren(current, next);
}
