// Reads the customers of the orders in a list.
import {tryGet} from "./api.js";

/** A customer is read again after this time, so that a corrected or erased name leaves a list that stays open. */
const KEPT_MILLIS = 10_000;

export function customerNames() {
  let known = new Map();
  return {
    async load(ids) {
      const read = async (id) => (Date.now() < known.get(id)?.until ? known.get(id)
        : {user: (await tryGet(`/users/${encodeURIComponent(id)}`)).data, until: Date.now() + KEPT_MILLIS});
      known = new Map(await Promise.all([...new Set(ids)].map(async (id) => [id, await read(id)])));
    },

    /** Returns undefined if the customer is unknown or erased, or if user-service does not answer. */
    get: (id) => known.get(id)?.user,
  };
}
