# Example bodies, by schema name. They describe the same order as the example events in events-schema. Examples of paged
# responses are generated from them.
OrderRequest:
  userId: &user 019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62
  items:
    - sku: TEA-DARJEELING-250G
      quantity: 3
      unitPrice: {amount: "12.50", currency: EUR}
      taxRate: "0.07"
    - sku: TEAPOT-CAST-IRON
      quantity: 1
      unitPrice: {amount: "26.90", currency: EUR}
      taxRate: "0.19"
  paymentMethod: pm_card_visa
  deliveryCountry: DE
OrderView: &order
  id: &orderId 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80
  userId: *user
  version: 1
  items:
    - {line: 1, sku: TEA-DARJEELING-250G, quantity: 3, unitPrice: {amount: "12.50", currency: EUR}, taxRate: "0.07",
       amount: {amount: "37.50", currency: EUR}, shipped: 0, cancelled: 0, returned: 0}
    - {line: 2, sku: TEAPOT-CAST-IRON, quantity: 1, unitPrice: {amount: "26.90", currency: EUR}, taxRate: "0.19",
       amount: {amount: "26.90", currency: EUR}, shipped: 0, cancelled: 0, returned: 0}
  total: &total {amount: "64.40", currency: EUR}
  paymentMethod: pm_card_visa
  deliveryCountry: DE
  status: PLACED
  reason: null
  cancelledByStaff: false
  settled: false
  waitingFor: credit
  deadline: "2026-01-31T12:05:00.123Z"
  placedAt: &placed "2026-01-31T12:00:00.123Z"
  updatedAt: *placed
  fulfilledAt: null
ShipmentsController.NewShipment:
  carrier: DHL
  trackingNumber: "00340434"
  trackingUrl: https://example.org/track/00340434
  items: [{line: 1, quantity: 2}]
  expectedVersion: 3
ShipmentsController.NewTracking:
  carrier: DHL
  trackingNumber: "00340435"
ReturnsController.NewReturn:
  items: [{line: 1, quantity: 1}]
  restock: true
  shipped: true
  expectedVersion: 4
ReturnsController.PlannedReturn:
  items: [{line: 1, quantity: 1}]
  shipped: true
ReturnsController.ReturnPreview:
  worth: {amount: "12.50", currency: EUR}
  unassigned: {amount: "0.00", currency: EUR}
CancellationController.Cancellation:
  expectedVersion: 3
ApprovalsController.Approver:
  name: stock
  running: true
ApprovalsController.ApprovalView:
  awaiting: []
  refusedBy: [stock]
  refusalCode: out-of-stock
OrderEventView:
  id: 019b2f51-091f-7c3e-a5d0-1b2c3d4e5f60
  type: user.credit-reserved.v1
  direction: RECEIVED
  sequence: 1
  happenedAt: "2026-01-31T12:00:00.127Z"
  handledAt: "2026-01-31T12:00:00.131Z"
  traceId: 4bf92f3577b34da6a3ce929d0e0e4736
NewUser:
  name: &name Ada Lovelace
  email: &email ada@example.org
  creditLimit: {amount: "500", currency: EUR}
UserPatch:
  email: king@example.org
UserView: &ada
  id: *user
  name: *name
  email: *email
  credit:
    limit: {amount: "500.00", currency: EUR}
    reserved: *total
    available: {amount: "435.60", currency: EUR}
AddressRequest: &address
  name: *name
  line1: Lindenstraße 12
  postalCode: "10969"
  city: Berlin
  country: DE
Address: *address
AddressChange: *address
UserOrders:
  user: *ada
  degraded: false
  orders:
    - *order
  nextCursor: null
EventPage:
  items:
    - specversion: "1.0"
      id: 019b2f51-0c3a-7d52-9b84-7e1f0a2c4d63
      source: /order-service
      type: order.confirmed.v1
      subject: *orderId
      time: "2026-01-31T12:00:00.154Z"
      sequence: "3"
      correlationid: *orderId
      data: {orderId: *orderId, userId: *user, total: *total}
  position: 4711-019b2f51-0c3a-7d52-9b84-7e1f0a2c4d63
  more: false
RefundSummary:
  key: refund-019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80-5b0c8d1e-2f3a-3b4c-8d5e-6f7a8b9c0d1e
  paymentId: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
  orderId: *orderId
  amount: {amount: "12.50", currency: EUR}
  status: SUCCEEDED
  reference: re_3Qx4711
  idempotencyKey: return-17
  createdAt: "2026-02-03T09:30:00.412Z"
  updatedAt: "2026-02-03T09:30:01.020Z"
  requestedBy: olga
PaymentSummary: &payment
  id: 019b2f51-0a1e-7b41-8f02-5d7c9e3a1b64
  orderId: *orderId
  userId: *user
  amount: *total
  status: CAPTURED
  reason: null
  providerReference: sim_019b2f510a3f7c55
  requestedAt: "2026-01-31T12:00:00.151Z"
  updatedAt: "2026-01-31T12:00:00.163Z"
  action: null
  actionUrl: null
  until: null
  refunds: []
  disputes: []
  captureReference: sim_019b2f510a3f7c55
  declineReason: null
  actionType: null
  clientSecret: null
  capturedAt: "2026-01-31T12:00:00.163Z"
  version: 2
  remaining: *total
  unassigned: {amount: "0.00", currency: EUR}
  owed: []
  mode: TEST

CustomerData:
  user: *ada
  addresses: [*address]
  orders: [*order]
  payments: [*payment]
  notifications: []
PaymentController.OtherMethod:
  paymentMethod: pm_card_visa

PaymentController.NewRefund:
  amount: {amount: "12.50", currency: EUR}
  expectedVersion: 2

PaymentController.PaymentVersion:
  expectedVersion: 5

PaymentController.NewDecision:
  owed: return-1
  refund: {amount: "2.50", currency: EUR}
  expectedVersion: 5

Price: &price
  sku: TEA-DARJEELING-250G
  price: {amount: "12.50", currency: EUR}
  from: "2026-01-01T00:00:00Z"
  until: "2027-01-01T00:00:00Z"
  name: Darjeeling, 250 g
  taxRate: "0.07"

PriceController.NewPrices:
  prices: [*price]

Searches.Searched:
  id: 019b2f70-2c41-7a05-9b37-5e1d0c8f6a24
  at: "2026-01-31T12:34:00.065Z"
  byWhom: support
  kind: Person
  shown: [*orderId]

WaitingOrders.Group:
  cause: CREDIT
  orders: 415
  waitsFor: user-service, which is not running
  since: *placed
  end: the order is cancelled at its deadline; nothing has been charged
  firstEnd: "2026-01-31T12:05:00.123Z"
  step: start the service with ./warren up
  resendHelps: false

OrderListsController.Resent:
  orders: 415
  more: false

NoteController.NewNote:
  orderId: *orderId
  text: &note The customer called. The email was in their spam folder.

Notes.Note:
  id: 019b2f71-40d2-7c19-8e6a-3b5f7d9c1e08
  orderId: *orderId
  text: *note
  byWhom: support
  at: "2026-01-31T12:35:10.866Z"

FailedEmailsController.ResentEmails:
  emails: 12
  to: "2026-01-31T12:00:00Z"
  nextFrom: null

NotificationController.MailView:
  subject: Your order is confirmed
  text: "Hello Ada Lovelace, …"

DeadLettersController.ForecastView:
  matching: 415
  handled: 412
  failing: {there is no such order: 3}
  summary: "412 of 415 would be handled; 3 would fail again: there is no such order"
NotificationSummary:
  id: 019b2f51-0b52-7d18-a6c4-2e8f0b7d5a91
  orderId: *orderId
  userId: *user
  channel: email
  template: order-confirmed
  status: SENT
  reason: null
  sentAt: &sent "2026-01-31T12:00:00.214Z"
  updatedAt: *sent
  resendable: true
DeadLetterView:
  id: &letter 019b2f60-1f3a-7c06-b1d9-4a5e6f708192
  messageId: &message 019b2f60-1e02-7a9b-8c3d-7e6f5a4b3c2d
  type: &type user.credit-reserved.v1
  reason: &reason "'credit reserved' for order 019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80 was rejected: there is no such order"
  handler: order-service
  attempts: 1
  firstFailedAt: &failed "2026-01-31T12:16:41.530Z"
  lastFailedAt: *failed
  status: PARKED
  version: 1
  contentType: application/json
  correlationId: *orderId
  headers:
    cloudEvents:id: *message
    cloudEvents:type: *type
  body: '{"orderId":"019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80","userId":"019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62","amount":{"amount":"64.40","currency":"EUR"}}'
  bodyBase64: null
  bodySize: 143
  deeds: []
DeadLetterView.Summary:
  id: *letter
  messageId: *message
  type: *type
  reason: *reason
  handler: order-service
  attempts: 1
  firstFailedAt: *failed
  lastFailedAt: *failed
  status: PARKED
  version: 1
  correlationId: *orderId
DeadLetterEdit:
  version: 1
  type: *type
Redrive:
  id: 019b2f6a-77c0-7e11-9d2b-0c1a2b3c4d5e
  byWhom: olga
  matching: 2
  sent: 2
  handled: 2
  status: DONE
  outcome: null
  startedAt: "2026-01-31T12:27:32.800Z"
  updatedAt: "2026-01-31T12:27:33.412Z"
ServicesController.LiveInstance:
  name: order-service
  id: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60718
  address: 127.0.0.1
  port: 8080
  version: 0.1.0
  startedAt: "2026-01-31T11:42:10.004Z"
  lastSeen: "2026-01-31T12:00:01.118Z"
  state: UP
  ready: true
  foreign: false
  routes: [/orders, "/orders/{id}"]
  publishes: [order.placed.v2]
  consumes: [payment.captured.v1]
  answers: []
  documents:
    openapi: /openapi
Registration:
  port: 8084
  version: 1.0.0
  ready: true
  checksTokens: true
  renewSeconds: 5
  publishes: [stock.reserved.v1]
  consumes: [order.placed.v2]
  answers: [stock.count.v1]
  openapi: /stock/openapi
  asyncapi: /stock/asyncapi
Lease:
  id: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60719
  address: 127.0.0.1
  renewSeconds: 5
Trace:
  traceId: &trace 4bf92f3577b34da6a3ce929d0e0e4736
  spans:
    - traceId: *trace
      spanId: 00f067aa0ba902b7
      parentSpanId: null
      name: POST /orders
      kind: SERVER
      service: order-service
      instance: 019b2f40-5c3b-7f6e-a1b2-c3d4e5f60718
      startedAt: "2026-01-31T12:00:00.120417Z"
      micros: 4211
      isError: false
      attributes:
        http.request.method: POST
        http.route: /orders
        http.response.status_code: "202"
      links: []
  missing: []
SimulatedProviderController.SwitchesBody:
  declineRate: 0.1
  failureRate: 0.0
  latency: 250ms
  outage: false
SchemaController.EventSchema:
  name: order.placed.v1
  id: urn:warren:schema:order.placed.v1
  path: /schemas/order.placed.v1
Health:
  name: order-service
  status: UP
  details:
    messaging:
      name: order-service
      status: UP
