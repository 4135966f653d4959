# pip install pika; python3 consumer.py
import json
import os
import ssl
import sys

import pika

QUEUE = "NAME.listener"


def handle(event_id, event_type, data):
    # An event can be delivered more than once. Store its id together with your changes, and skip known ids.
    print(event_id, event_type, data.get("userId") or data["orderId"], flush=True)


broker = pika.URLParameters(os.environ["BROKER_URI"])
if broker.ssl_options and "ssl_options=" not in os.environ["BROKER_URI"]:
    tls = ssl.create_default_context(cafile=os.environ.get("BROKER_CA"))
    if "BROKER_CERT" in os.environ:
        tls.load_cert_chain(os.environ["BROKER_CERT"])
    broker.ssl_options = pika.SSLOptions(tls, broker.host)
channel = pika.BlockingConnection(broker).channel()
channel.confirm_delivery()
channel.basic_qos(prefetch_count=20)
for delivery, properties, body in channel.consume(QUEUE):
    try:
        handle(properties.message_id, properties.type, json.loads(body))
    except Exception as failure:
        print(properties.message_id, "failed:", repr(failure), flush=True)
        attempts = properties.headers.get("attempts", 0) + 1
        properties.headers.update(attempts=attempts, reason=repr(failure)[:1000])
        channel.basic_publish(QUEUE, QUEUE + (".retry" if attempts < 10 else ".dead"), body, properties)
    channel.basic_ack(delivery.delivery_tag)
sys.exit(QUEUE + ": the broker cancelled the consumer, as after a consumer timeout or the deletion of the queue")
