// A fake of the parts of Stripe.js that a checkout with the Payment Element and ConfirmationTokens uses.
(() => {
  const server = new URL(document.currentScript.src).origin;
  const METHODS = {
    card_visa: "Card that succeeds",
    card_chargeDeclinedInsufficientFunds: "Card with insufficient funds",
    card_threeDSecure2Required: "Card with 3-D Secure",
    link: "Link",
    ideal: "iDEAL",
    sepa_debit: "SEPA debit",
    multibanco: "Multibanco",
  };

  function elements() {
    const select = document.createElement("select");
    select.ariaLabel = "Payment method";
    select.append(...Object.entries(METHODS).map(([name, label]) => new Option(label, name)));
    return {
      select,
      isSubmitted: false,
      create: () => ({ mount: (selector) => document.querySelector(selector).replaceChildren(select), destroy: () => select.remove() }),
      async submit() {
        this.isSubmitted = true;
        return {};
      },
    };
  }

  async function createConfirmationToken({ elements }) {
    if (!elements.isSubmitted) {
      throw new Error("elements.submit() must be called before stripe.createConfirmationToken()");
    }
    elements.isSubmitted = false;
    return { confirmationToken: { id: `ctoken_${elements.select.value}_${crypto.randomUUID().slice(-12)}` } };
  }

  /** Shows the 3-D Secure challenge. Closing it leaves the PaymentIntent in requires_action. */
  async function handleNextAction({ clientSecret }) {
    const id = clientSecret.split("_secret_")[0];
    const dialog = document.body.appendChild(document.createElement("dialog"));
    dialog.innerHTML = `<form method="dialog"><p>Fake 3-D Secure challenge</p>
      <button value="succeed">Succeed</button> <button value="fail">Fail</button> <button value="">Close</button></form>`;
    dialog.showModal();
    await new Promise((closed) => dialog.addEventListener("close", closed));
    dialog.remove();
    if (dialog.returnValue) {
      await fetch(server, { method: "POST", mode: "no-cors", body: new URLSearchParams({ [dialog.returnValue]: id }) });
    }
    return dialog.returnValue === "succeed"
      ? { paymentIntent: { id, status: "succeeded" } }
      : { error: { code: "payment_intent_authentication_failure", message: "We are unable to authenticate your payment method." } };
  }

  window.Stripe = () => ({ elements, createConfirmationToken, handleNextAction });
})();
