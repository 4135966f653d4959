// For ./warren up --stripe. With real Stripe, use https://js.stripe.com/v3/ and your publishable key.
export const API = "http://127.0.0.1:8080";
export const STRIPE_JS = "http://127.0.0.1:12111/stripe.js";
export const PUBLISHABLE_KEY = "pk_test_standin";
