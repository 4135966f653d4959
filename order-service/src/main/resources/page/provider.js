// The card that shows and changes the faults of the simulated payment provider.
import {api} from "./api.js";
import {partCard} from "./cards.js";
import {ask, checkbox, field} from "./console/dialog.js";
import {h} from "./console/dom.js";
import {duration} from "./console/format.js";
import {badge, button, card, empty, facts} from "./console/parts.js";

const PATH = "/simulated-provider";

const percent = (share) => Math.round(share * 100);

export function providerCard(provider, isSimulated) {
  if (!isSimulated || provider.problem?.status === 404) return card("Payment provider", empty("A real provider is in use", "Only the simulated provider has settings here."));
  return partCard("Simulated payment provider", provider, (settings) => {
    const {declineRate, failureRate, latency, outage} = settings;
    const millis = parseInt(latency, 10);
    const isNormal = !outage && declineRate + failureRate + millis === 0;
    return h("div", {id: "provider"},
      facts([
        ["State", outage ? badge("Outage", "bad") : isNormal ? badge("Normal", "good") : badge("Faults injected", "warn")],
        ["Declined payments", `${percent(declineRate)}%`],
        ["Failed calls", `${percent(failureRate)}%`],
        ["Added latency", duration(millis)],
      ]),
      h("div", {class: "buttons-row padded ruled"}, button("Inject faults", () => change(settings)), !isNormal && button("Reset", reset)));
  });
}

const numberField = (label, name, value, max) => field(label, name, {type: "number", min: 0, max, value, required: true});

const change = ({declineRate, failureRate, latency, outage}) => ask({
  title: "Inject faults",
  text: "The settings apply only to the payment-service instance that receives them, until it stops.",
  fields: [
    numberField("Declined payments (%)", "declined", percent(declineRate), 100),
    numberField("Failed calls (%)", "failed", percent(failureRate), 100),
    numberField("Added latency (ms)", "latency", parseInt(latency, 10), 20_000),
    checkbox("Outage: all calls fail", "outage", outage),
  ],
  confirm: "Apply",
  perform: (form) => api.put(PATH, {declineRate: form.declined / 100, failureRate: form.failed / 100, latency: `${Number(form.latency)}ms`, outage: "outage" in form}),
});

const reset = () => ask({
  title: "Reset the provider?",
  text: "All injected faults end, and waiting payments continue at their next attempt.",
  confirm: "Reset",
  perform: () => api.put(PATH, {}),
});
