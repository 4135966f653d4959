// Cards whose data comes from a service that may be unavailable.
import {h} from "./console/dom.js";
import {card, notice} from "./console/parts.js";

export const blank = (text) => h("p", {class: "blank"}, text);

/** A card for the result of `tryGet`. */
export const partCard = (title, {data, problem}, content, aside) =>
  card(title, problem ? h("div", {class: "padded"}, notice("warn", problem.message)) : content(data), !problem && aside);
