# pip install pika; python3 consumer.py
import json
import os

import pika

QUEUE = "NAME.listener"


def handle(event_id, event_type, data):
    # An event may come twice: store event_id together with what you do, and skip those you know.
    print(event_id, event_type, data["userId"], flush=True)


channel = pika.BlockingConnection(pika.URLParameters(os.environ["BROKER_URI"])).channel()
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
