import { API, PUBLISHABLE_KEY, STRIPE_JS } from "./config.js";
import { cancelled, declined } from "./messages.js";

const $ = (id) => document.getElementById(id);
const show = (text) => ($("status").textContent = text);
// Survives the redirect to a bank. A real shop takes the user and the token from its own login.
const session = sessionStorage;

const UNANSWERED = "The shop did not answer, so your order may have been placed. Try again: you will not be charged twice.";

let stripe, prices, elements;

/** Throws an Error with the response's `status` and `code`. Without a response, it has neither. */
async function api(method, path, body, headers = {}) {
  let response, result;
  try {
    response = await fetch(API + path, {
      method,
      body: JSON.stringify(body),
      headers: { "Content-Type": "application/json", ...(session.token && { Authorization: `Bearer ${session.token}` }), ...headers },
    });
    result = await response.json();
  } catch {
    throw new Error("The shop does not answer. Please try again.");
  }
  if (!response.ok) {
    throw Object.assign(new Error(result.detail), { status: response.status, code: result.code });
  }
  return result;
}

const isOrdering = () => Boolean(session.request || session.orderId);

/** Runs a step with the form disabled, and shows its error. */
async function run(step) {
  if ($("fields").disabled) {
    return;
  }
  $("fields").disabled = true;
  try {
    await step();
  } catch (error) {
    if (error.status === 401 || (error.status === 403 && !error.message.includes("ORDERS_BACKEND_ONLY"))) {
      askToSignIn("Your token is missing, has expired or belongs to another user. Sign in to continue.");
    } else {
      show(error.message);
    }
  }
  $("fields").disabled = false;
  // An unanswered request is repeated as it was, so the page must offer no other article or payment method.
  $("article").disabled = isOrdering();
  $("payment-element").hidden = Boolean(session.request);
  $("pay").textContent = session.request ? "Try again" : "Pay";
}

function askToSignIn(text) {
  $("sign-in").elements.userId.value = session.userId;
  $("sign-in").hidden = false;
  $("checkout").hidden = true;
  show(text);
}

async function start() {
  show("");
  try {
    await api("GET", `/users/${encodeURIComponent(session.userId)}`);
  } catch (error) {
    if (![400, 404, 410].includes(error.status)) {
      throw error;
    }
    return askToSignIn(`We do not know the user ID ${session.userId}, or the token belongs to another user.`);
  }
  stripe ??= await loadStripe();
  await showArticles();
  $("sign-in").hidden = true;
  $("checkout").hidden = false;
  if (session.request) {
    show(UNANSWERED);
  } else if (session.orderId) {
    await follow({ mayAuthenticate: false });
  }
}

async function loadStripe() {
  await new Promise((onload, failed) => document.head.append(Object.assign(document.createElement("script"), {
    src: STRIPE_JS, onload, onerror: () => failed(new Error(`Could not load ${STRIPE_JS}.`)),
  })));
  return Stripe(PUBLISHABLE_KEY);
}

/** An order that is under way keeps its article and price, even if the list has changed. */
async function showArticles() {
  const now = Date.now();
  const chosen = JSON.parse(session.chosen ?? "null");
  const isChosen = ({ sku, price }) => sku === chosen?.sku && price.currency === chosen.price.currency;
  const listed = (await api("GET", "/prices")).items
    .filter(({ from, until }) => (!from || Date.parse(from) <= now) && (!until || now < Date.parse(until)));
  prices = isOrdering() && chosen ? [chosen, ...listed.filter((it) => !isChosen(it))] : listed;
  if (prices.length === 0) {
    throw new Error("Nothing is for sale, because the price list is empty.");
  }
  $("article").replaceChildren(...prices.map(({ sku, price }) => new Option(`${sku}, ${price.currency} ${price.amount}`)));
  $("article").selectedIndex = Math.max(0, prices.findIndex(isChosen));
  mountPaymentElement();
}

function mountPaymentElement() {
  const chosen = prices[$("article").selectedIndex];
  session.chosen = JSON.stringify(chosen);
  const { amount, currency } = chosen.price;
  // Stripe's unit is the ISO 4217 minor unit, except for ISK, UGX and MGA.
  const minor = Number(amount.replace(".", ""));
  $("payment-element").replaceChildren();
  elements = minor === 0 ? null : stripe.elements({ mode: "payment", amount: minor, currency: currency.toLowerCase() });
  elements?.create("payment").mount("#payment-element");
}

async function confirmationToken() {
  const submitted = await elements.submit();
  const { error, confirmationToken } = submitted.error ? submitted : await stripe.createConfirmationToken({ elements });
  if (error) {
    throw new Error(error.message);
  }
  return confirmationToken.id;
}

async function pay() {
  show("Processing your order…");
  $("instructions").hidden = true;
  if (!session.orderId) {
    await place();
  } else if (session.paymentId) {
    const paymentMethod = await confirmationToken();
    // 409: the earlier method has paid, or the order has ended. follow() shows which.
    await api("PUT", `/payments/${session.paymentId}/method`, { paymentMethod }).catch((error) => {
      if (error.status !== 409) {
        throw error;
      }
    });
  }
  await follow({ mayAuthenticate: true });
}

/** If the response is lost, the next click repeats the same request under the same key, so only one order is placed. */
async function place() {
  const isRepeat = Boolean(session.request);
  const { sku, price } = JSON.parse(session.chosen);
  session.request ??= JSON.stringify({
    key: crypto.randomUUID(),
    order: {
      userId: session.userId,
      // The shop charges its listed price. This one only makes it refuse the order if the page shows another.
      items: [{ sku, quantity: 1, unitPrice: price }],
      paymentMethod: elements ? await confirmationToken() : undefined,
      returnUrl: location.origin + location.pathname,
    },
  });
  const { key, order } = JSON.parse(session.request);
  try {
    session.orderId = (await api("POST", "/orders", order, { "Idempotency-Key": key })).id;
    delete session.request;
  } catch (error) {
    if (!(error.status < 500)) {
      throw new Error(UNANSWERED, { cause: error });
    }
    // These refusals come before the key is looked up, so an earlier attempt may still have placed the order.
    if (!(isRepeat && [401, 403, 408, 429].includes(error.status))) {
      delete session.request;
    }
    if (error.code === "PRICE_CHANGED" || error.code === "NO_PRICE") {
      await showArticles();
      throw new Error(`${sku} is no longer sold at that price, so nothing was ordered. Check your choice and pay again.`, { cause: error });
    }
    throw error;
  }
}

/** Polls until the order has ended or the customer must act. */
async function follow({ mayAuthenticate }) {
  for (; ; await new Promise((later) => setTimeout(later, 500))) {
    const order = await api("GET", `/orders/${session.orderId}`);
    if (order.status === "CONFIRMED" || order.status === "CANCELLED") {
      return finish(order.status === "CONFIRMED" ? `Order ${order.id} is confirmed.` : cancelled(order));
    }
    const [payment] = (await api("GET", `/payments?orderId=${order.id}`)).items;
    if (payment?.status === "SETTLING") {
      return finish(`Order ${order.id} is waiting for your bank. We will send you an email.`);
    }
    if (payment?.status !== "AWAITING_CUSTOMER") {
      continue;
    }
    session.paymentId = payment.id;
    if (payment.declineReason || payment.action === "CHOOSE_ANOTHER_METHOD") {
      return show(declined(payment));
    }
    const { actionType, actionUrl, clientSecret } = await api("GET", `/payments/${payment.id}`);
    if (!clientSecret) {
      continue; // The customer has acted, and the shop is about to be notified.
    }
    if (actionUrl && !actionType.includes("redirect")) {
      Object.assign($("instructions"), { href: actionUrl, hidden: false });
      return show("Follow the payment instructions. We will send you an email when your payment arrives.");
    }
    if (!mayAuthenticate) {
      return show("The authentication was not completed. Try again, or choose another payment method.");
    }
    if (actionUrl) {
      return location.assign(actionUrl);
    }
    // The result is not needed: the next poll shows what Stripe has recorded.
    await stripe.handleNextAction({ clientSecret });
    mayAuthenticate = false;
  }
}

function finish(text) {
  delete session.orderId;
  delete session.paymentId;
  show(text);
}

$("sign-in").onsubmit = (event) => {
  event.preventDefault();
  const form = new FormData(event.target);
  const userId = form.get("userId").trim();
  // The same user continues an order that is under way.
  if (userId !== session.userId) {
    session.clear();
  }
  Object.assign(session, { userId, token: form.get("token").trim() });
  run(start);
};
$("checkout").onsubmit = (event) => {
  event.preventDefault();
  run(pay);
};
$("sign-out").onclick = () => {
  delete session.token;
  $("sign-in").reset();
  askToSignIn("");
};
$("pay").onclick = (event) => event.detail < 2; // The second click of a double click could start another order.
$("article").onchange = mountPaymentElement;
if (session.userId) {
  run(start);
}
