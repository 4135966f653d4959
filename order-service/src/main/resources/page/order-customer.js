// The cards of an order's customer, emails and support notes.
import {api} from "./api.js";
import {blank, partCard} from "./cards.js";
import {askToChange} from "./changes.js";
import {field, inform} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {badge, button, detail, facts, notice, time} from "./console/parts.js";
import {link} from "./console/shell.js";
import {because, clock, money, sentence, shortId} from "./words.js";

const EMAIL_STATES = {
  WAITING_FOR_ADDRESS: ["Waiting for an address", "warn"],
  SENDING: ["Sending", "info"],
  SENT: ["Sent", "good"],
  FAILED: ["Failed", "bad"],
  SKIPPED: ["Skipped", ""],
};

export const customerLink = ({id, name}) => h("a", {href: link(`customers/${id}`)}, name);

export const customerCard = (user) => partCard("Customer", user, ({id, name, email, credit}) => facts([
  ["Name", customerLink({id, name})],
  ["Email", email],
  ["Available credit", !credit.limit || Number(credit.limit.amount) === 0 ? null : [money(credit.available), detail(`of ${money(credit.limit)}`)]],
]));

export const emailsCard = (emails, {isStaff}) => partCard("Emails", emails, ({items}) => (items.length === 0
  ? blank("No emails yet.")
  : h("ul", {class: "rows"}, items.toSorted((a, b) => Date.parse(a.updatedAt) - Date.parse(b.updatedAt)).map((it) => email(it, isStaff)))));

function email({id, template, channel, status, reason, resendable, updatedAt}, isStaff) {
  const [state, tone] = EMAIL_STATES[status] ?? [status];
  const resend = () => askToChange({
    path: `/notifications/${id}/resend`,
    title: "Send the email again?",
    text: "The email is sent to the customer's current email address.",
    confirm: "Send again",
  });
  return h("li", {class: "wrapping", "data-key": id},
    h("div", null,
      h("strong", null, sentence(template.replaceAll("-", " "))), " ", badge(channel === "record" && status === "SENT" ? "Recorded" : state, tone),
      detail([time(updatedAt), reason && ` · ${because(reason)}`])),
    h("span", {class: "buttons-row"}, button("Read", () => read(id)), isStaff && resendable && button("Send again", resend)));
}

const read = (id) => api.get(`/notifications/${id}/text`).then(
  ({subject, text}) => inform(subject, h("p", {class: "prose"}, text)),
  (problem) => inform("The email cannot be shown", notice("bad", problem.message)));

/** Without an order, no note can be added. */
export function notesCard(notes, order) {
  const add = () => askToChange({
    path: `/users/${order.userId}/notes`,
    body: ({text}) => ({orderId: order.id, text}),
    title: "Add a note to this order",
    text: "Notes are visible to support staff and operators. They are deleted when the customer's data is erased.",
    fields: field("Note", "text", {required: true}),
    confirm: "Add note",
  });
  const note = ({text, byWhom, at, orderId}) => h("li", null, h("div", null, h("p", {class: "prose"}, text),
    detail([`${byWhom} · ${clock(at)}`, orderId !== order?.id && [" · ", h("a", {href: link(`orders/${orderId}`)}, `order ${shortId(orderId)}`)]])));
  return partCard("Notes", notes, ({items}) => (items.length ? h("ul", {class: "rows"}, items.map(note)) : blank("No notes about this customer.")),
    order && button("Add note", add));
}
