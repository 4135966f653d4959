// The card that lists the events of the live feed.
import {isChoosingFrom} from "./choosing.js";
import {h} from "./console/dom.js";
import {plural} from "./console/format.js";
import {refresh} from "./console/live.js";
import {button, card, detail, empty, mono} from "./console/parts.js";
import {link} from "./console/shell.js";
import {consumerList, publisherOf, reasonOf, showEvent} from "./event-dialog.js";
import {orderOf} from "./event-log.js";
import {finder} from "./finder.js";
import {eventInWords} from "./order-words.js";
import {clock, shortId} from "./words.js";

const briefly = (service) => service.replace(/-service$/, "");

export function eventList(log, session) {
  let shown = log.read();
  let isPaused = false;
  const consumers = consumerList(session);

  function limitTo(text) {
    log.limitTo(text);
    shown = log.read();
    // A field that the user has typed into ignores its value attribute.
    document.querySelector("#events input").value = shown.order;
    refresh();
  }

  function togglePause() {
    isPaused = !isPaused;
    refresh();
  }

  function show(event) {
    const order = orderOf(event);
    const onlyThisOrder = ({target}) => {
      target.closest("dialog").close();
      limitTo(order);
    };
    showEvent({
      type: event.type, publisher: publisherOf(event), consumers: consumers.of(event.type), json: JSON.stringify(event),
      more: [
        ["Order", order && h("a", {href: link(`orders/${encodeURIComponent(order)}`)}, mono(order))],
        ["Reason", reasonOf(event)],
      ],
      action: order && button("List only this order", onlyThisOrder),
    });
  }

  function row({event, key}) {
    const to = consumers.of(event.type)?.map(briefly).join(", ");
    return h("li", {"data-key": key, class: eventInWords(event.type).tone}, h("button", {type: "button", onclick: () => show(event)},
      h("strong", null, event.type), mono(shortId(orderOf(event))),
      detail([briefly(publisherOf(event)), to && ` → ${to}`]), detail(event.time && clock(event.time))));
  }

  function legend() {
    const waiting = log.read().added - shown.added;
    if (isPaused || waiting > 0) return `${isPaused ? "Paused" : "Paused while you choose"}. ${plural(waiting, "new event")}.`;
    if (shown.order) return ["Only one order. ", button("List all orders", () => limitTo(""))];
    return shown.oneIn > 1 ? `The list shows the events of 1 order in ${shown.oneIn}.` : "The newest is first. Select an event to see its JSON.";
  }

  const nothing = () => (shown.order
    ? empty("No events of this order", "The list has only the latest events.", "search")
    : empty("No events yet", "Events appear here as orders move.", "pulse"));

  return {
    load: consumers.load,
    card() {
      if (!isPaused && !isChoosingFrom(".events")) shown = log.read();
      return h("div", {id: "events"}, card("Events", [
        finder("Order ID or its end", shown.order, limitTo),
        shown.entries.length ? h("ul", {class: "events"}, shown.entries.map(row)) : nothing(),
        h("p", {class: "legend"}, legend()),
      ], button(isPaused ? "Resume list" : "Pause list", togglePause)));
    },
  };
}
