// A list stands still while the user chooses from it, so that a click does not open another order.

// A pointer that rests for longer was left there, and must not stop the updates for ever.
const RESTING_MILLIS = 5000;

let movedAt = -Infinity;
addEventListener("pointermove", () => (movedAt = performance.now()));

export function isChoosingFrom(selector) {
  const isPointing = performance.now() - movedAt < RESTING_MILLIS;
  return Boolean(document.querySelector(`${selector}:is(:has(:focus-visible)${isPointing ? ", :hover" : ""})`));
}
