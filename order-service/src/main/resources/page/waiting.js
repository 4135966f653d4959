// What waits longer than usual, by cause, and the payments that only somebody can bring to an end.

import { h, setText } from "./dom.js";
import { keyedTable } from "./keyed.js";
import { orderList } from "./order-list.js";
import { every } from "./polling.js";
import { because, clock, count, money, shortId } from "./words.js";

export function mount(section, context) {
  const { api, onSecond, say } = context;
  const state = h("p", { class: "soft", role: "status" });
  const listed = h("div");
  const button = (text, action) => h("button", { type: "button", onclick: () => action().catch((problem) => say(problem.message, true)) }, text);

  const groups = keyedTable("Waiting orders by cause", ["Who", "Since", "By itself", "What helps", "Do"], (it) => ({
    cells: [
      h("td", {}, h("strong", {}, `${count(it.orders, "order")} ${it.orders === 1 ? "waits" : "wait"} for ${it.waitsFor}`)),
      clock(it.since), it.end + (it.firstEnd ? ` (the first at ${clock(it.firstEnd)})` : ""), it.step,
      h("div", { class: "row" }, button("List them", () => list(it.key)), it.resendHelps ? button("Ask again", () => resend(it.key)) : null),
    ],
  }));
  const payments = keyedTable("Stuck and disputed payments", ["Payment of", "Amount", "Since", "Needs somebody, as"], (it) => ({
    cells: [
      h("a", { href: `#/orders/${it.orderId}` }, shortId(it.orderId)), money(it.amount), clock(it.updatedAt),
      it.status === "DISPUTED" ? `it is disputed: answer at the provider until ${clock(it.disputes.at(-1).until)}` : because(it.reason),
    ],
  }));
  section.append(state, groups.element, listed, payments.element);

  async function list(cause) {
    listed.replaceChildren(await orderList(context, `waiting=${cause}`));
  }

  async function resend(cause) {
    const { orders, more } = await api.post(`/orders/waiting/resend?cause=${cause}`);
    say(`${count(orders, "order")} asked again${more ? "; more wait" : ""}.`);
  }

  every(5, onSecond, async () => {
    try {
      const { items } = await api.get("/orders/waiting");
      groups.show(items.map((it) => ({ key: it.cause, ...it })));
      payments.show((await api.get("/payments?needsSomebody=true")).items.map((it) => ({ key: it.id, ...it })));
      setText(state, items.length === 0 ? "No order waits longer than usual." : "");
    } catch (problem) {
      setText(state, problem.message);
    }
  });
}
