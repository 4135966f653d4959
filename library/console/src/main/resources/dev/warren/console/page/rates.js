// The service reports only totals. Rates come from the readings that this page has taken.

const WINDOW_MILLIS = 120_000;
const RECENT_MILLIS = 10_000;

/** Returns the source with an overview that also has `readings`: those of the last two minutes, oldest first. */
export function withRates(source) {
  let readings = [];
  return {
    ...source,
    async overview() {
      const now = await source.overview();
      // A total that has fallen means a restart, or another instance behind a load balancer.
      readings = [...readings.filter((it) =>
        it.millis < now.millis && now.millis - it.millis < WINDOW_MILLIS && it.totals.handled <= now.totals.handled), now];
      return {...now, readings};
    },
  };
}

const perSecond = (from, to, total) => (1000 * Math.max(0, total(to) - total(from))) / (to.millis - from.millis);

/** Returns the rate between each reading and the next. */
export const series = (readings, total) => readings.slice(1).map((it, index) => perSecond(readings[index], it, total));

/** Returns the rate of about the last ten seconds, or null until there are two readings. */
export function recentRate(readings, total) {
  const last = readings.at(-1);
  const first = readings.slice(0, -1).find((it) => last.millis - it.millis <= RECENT_MILLIS) ?? readings.at(-2);
  return first ? perSecond(first, last, total) : null;
}
