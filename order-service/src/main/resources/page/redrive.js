// Many dead letters redriven at once: one first, the canary, then the rest; after a failure, only those that are expected to succeed.

import { ask } from "./dialog.js";
import { h, setText } from "./dom.js";

const LOOK_MILLIS = 500;

/** @param {() => void} changed is called whenever one of them got further */
export function redriver({ api, say }, changed) {
  const list = h("ul", { id: "redrives", class: "redrives", "aria-live": "polite" });

  /** Returns when nothing is under way any more. */
  async function start(services) {
    if (services.length === 0) {
      say("There are no parked dead letters to redrive.");
      return;
    }
    const forecasts = await Promise.all(services.map(forecast));
    const text = `This redrives all parked dead letters in ${services.join(", ")}. Each service redrives one first, then ten, then the rest. Once one has failed again, those that are expected to fail stay parked. Expected result: ${forecasts.join(" ")}`;
    if ((await ask({ title: "Redrive all dead letters?", text, action: "Redrive all" })) !== null) {
      await Promise.all(services.map(one));
    }
  }

  const forecast = (service) => api.get(`/services/${service}/dead-letters/forecast`)
    .then(({ summary }) => `In ${service}, ${summary}.`, (problem) => `No forecast is available for ${service}: ${problem.message}`);

  async function one(service) {
    const bar = h("progress", { value: 0, max: 1, "aria-label": `Redrive progress in ${service}` });
    const line = h("span", {}, `${service}: starting`);
    list.replaceChildren(...[...list.children].filter((it) => it.dataset.service !== service), h("li", { "data-service": service }, bar, " ", line));
    try {
      await follow(service, bar, line, await api.post(`/services/${service}/dead-letters/redrive`));
    } catch (problem) {
      setText(line, `${service}: ${problem.message}`);
    }
    changed();
  }

  async function follow(service, bar, line, started) {
    for (let now = started; ; now = await api.get(`/services/${service}/dead-letters/redrives/${started.id}`)) {
      const { matching, sent, handled, status, outcome } = now;
      bar.max = Math.max(1, matching);
      bar.value = handled;
      bar.parentElement.dataset.status = status;
      setText(line, `${service}: ${handled} of ${matching} handled, ${sent} sent${outcome ? `. ${status === "STOPPED" ? "Stopped" : "Done"}: ${outcome}` : ""}`);
      if (status !== "RUNNING") {
        return;
      }
      changed();
      await new Promise((resolve) => setTimeout(resolve, LOOK_MILLIS));
    }
  }

  return { element: list, start };
}
