// Collects an order's events: the earlier ones from the journal, and the new ones from the live feed.
import {api} from "./api.js";
import {refresh} from "./console/live.js";
import {orderOf} from "./event-log.js";

const MOST_TIMES = 50;
const RETRY_MILLIS = 10_000;

/** The feed brings a new event within this time, so the journal is not asked for it earlier. */
const FEED_MILLIS = 3000;

/** The rest of the page waits this long for the journal. */
const WAIT_MILLIS = 1000;

/** The journal's times are rounded to seconds, and come from several clocks. */
const CLOCK_MILLIS = 5000;

export function orderJournal(id, log) {
  const events = new Map();
  const asked = new Set();
  let state = {};
  let isReading = false;
  let isFirst = true;
  let retryAt = 0;

  const second = (time) => Math.floor(time / 1000);

  function add(event, json = JSON.stringify(event)) {
    if (orderOf(event) === id && !events.has(event.id)) events.set(event.id, {event, json});
  }

  async function read(seconds) {
    isReading = true;
    try {
      const {events: found = [], complete, keptSince} = await api.get(`/page/api/orders/${id}/journal?at=${seconds.join(",")}`);
      found.forEach((json) => add(JSON.parse(json), json));
      seconds.forEach((it) => asked.add(it));
      state = {isPartial: state.isPartial || !complete, keptSince};
      isFirst = false;
    } catch (problem) {
      state = {...state, problem};
      retryAt = Date.now() + RETRY_MILLIS;
    }
    isReading = false;
  }

  log.ofOrder(id).forEach((it) => add(it));

  return {
    add: (event) => add(event),
    events: () => [...events.values()],

    /** Returns {problem, isPartial}. */
    state: () => state,

    /** Reads around all steps and hints once, and later only around steps whose event the feed has not brought. */
    async complete(steps, hints) {
      const wanted = isFirst ? [...steps.map((it) => it.at), ...hints]
        : steps.filter((it) => it.type && !it.json && Date.now() - it.at > FEED_MILLIS).map((it) => it.at);
      const seconds = [...new Set(wanted.map(second))].filter((it) => !asked.has(it)).slice(0, MOST_TIMES);
      if (isReading || seconds.length === 0 || Date.now() < retryAt) return;
      const reading = read(seconds);
      const isLate = await Promise.race([reading, new Promise((resolve) => setTimeout(resolve, WAIT_MILLIS, true))]);
      if (isLate) reading.then(refresh);
    },

    whyNoJson({type, at}) {
      if (!type) return "This step has no event. Only the first email about the order's outcome has one, once it is sent or has failed.";
      if (state.problem) return `The journal cannot be read. ${state.problem.message}`;
      if (!asked.has(second(at)) || Date.now() - at < 60_000) return "The event is not in the journal yet, or the journal is still being read.";
      if (at < Date.parse(state.keptSince) - CLOCK_MILLIS) return "The JSON has expired: the journal no longer has this event.";
      return state.isPartial ? "The journal has too many events from that time to find this one."
        : "The event was not found in the journal near its time. It may have arrived there later, or be older than the journal.";
    },
  };
}
