import { API, PUBLISHABLE_KEY, STRIPE_JS } from "./config.js";

const DECLINED = {
  INSUFFICIENT_FUNDS: "Your card has insufficient funds.",
  EXPIRED_CARD: "Your card has expired.",
  INCORRECT_DETAILS: "The card details are incorrect.",
  AUTHENTICATION_FAILED: "The authentication failed.",
  METHOD_UNUSABLE: "This payment method cannot be used.",
};

/** By an order's `refusalCode`. Add the codes of your own approvers. */
const REFUSED = new Map([
  ["out-of-stock", "The article is out of stock."],
  ["timeout", "We could not check your order in time. Please try again later."],
]);

const $ = (id) => document.getElementById(id);
const show = (text) => ($("status").textContent = text);
// Survives the redirect to a bank. A real shop takes the user and the token from its own login.
const session = sessionStorage;

let stripe, prices, elements;

async function api(method, path, body, headers = {}) {
  const response = await fetch(API + path, {
    method,
    body: JSON.stringify(body),
    headers: { "Content-Type": "application/json", ...(session.token && { Authorization: `Bearer ${session.token}` }), ...headers },
  });
  const result = await response.json();
  if (!response.ok) {
    throw Object.assign(new Error(result.detail), { isRejected: response.status < 500 });
  }
  return result;
}

/** Runs a step with the form disabled, and shows its error. */
async function run(step) {
  $("fields").disabled = true;
  try {
    await step();
  } catch (error) {
    show(error.message);
  }
  $("fields").disabled = false;
  $("article").disabled = Boolean(session.orderId);
}

async function start() {
  await new Promise((onload, failed) => document.head.append(Object.assign(document.createElement("script"), {
    src: STRIPE_JS, onload, onerror: () => failed(new Error(`Could not load ${STRIPE_JS}.`)),
  })));
  stripe = Stripe(PUBLISHABLE_KEY);
  const now = Date.now();
  prices = (await api("GET", "/prices")).items
    .filter(({ from, until }) => (!from || Date.parse(from) <= now) && (!until || now < Date.parse(until)));
  if (prices.length === 0) {
    throw new Error("The price list is empty.");
  }
  $("article").replaceChildren(...prices.map(({ sku, price }) => new Option(`${sku}, ${price.currency} ${price.amount}`)));
  $("article").selectedIndex = Math.min(Number(session.article ?? 0), prices.length - 1);
  mountPaymentElement();
  $("sign-in").hidden = true;
  $("checkout").hidden = false;
  if (session.orderId) {
    await follow({ mayAuthenticate: false });
  }
}

function mountPaymentElement() {
  session.article = $("article").selectedIndex;
  const { amount, currency } = prices[session.article].price;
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
      if (!error.isRejected) {
        throw error;
      }
    });
  }
  await follow({ mayAuthenticate: true });
}

/** If the response is lost, the next click repeats the same request under the same key, so only one order is placed. */
async function place() {
  const { sku, price } = prices[session.article];
  session.request ??= JSON.stringify({
    key: crypto.randomUUID(),
    order: {
      userId: session.userId,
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
    if (error.isRejected) {
      delete session.request;
    }
    throw error;
  }
}

/** Polls until the order has ended or the customer must act. */
async function follow({ mayAuthenticate }) {
  for (; ; await new Promise((later) => setTimeout(later, 500))) {
    const order = await api("GET", `/orders/${session.orderId}`);
    if (order.refusalCode) {
      return finish(`Order ${order.id} is cancelled (${order.refusalCode}). ${REFUSED.get(order.refusalCode) ?? "We cannot accept it."}`);
    }
    if (order.status === "CONFIRMED" || order.status === "CANCELLED") {
      return finish(`Order ${order.id} is ${order.status.toLowerCase()}.`);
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
      return show(`${DECLINED[payment.declineReason] ?? "The payment was declined."} Choose another payment method.`);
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
  Object.assign(session, Object.fromEntries(new FormData(event.target)));
  run(start);
};
$("checkout").onsubmit = (event) => {
  event.preventDefault();
  run(pay);
};
$("article").onchange = mountPaymentElement;
if (session.userId) {
  run(start);
}
