"""Counts the ordered units of each product and serves the counts over HTTP."""
import json
import os
import threading
from collections import Counter
from http.server import BaseHTTPRequestHandler, HTTPServer

import pika

env = os.environ
ordered = Counter()


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(ordered).encode())


def count(channel, method, properties, body):
    for item in json.loads(body)["items"]:
        ordered[item["sku"]] += item["quantity"]
    channel.basic_ack(method.delivery_tag)


host, port = env["RABBITMQ_ADDRESSES"].split(",")[0].split(":")
login = pika.PlainCredentials(env["RABBITMQ_USERNAME"], env["RABBITMQ_PASSWORD"])
broker = pika.BlockingConnection(pika.ConnectionParameters(host, int(port), env["RABBITMQ_VIRTUAL_HOST"], login))
channel = broker.channel()
channel.basic_qos(prefetch_count=100)
channel.basic_consume("stock.events", count)
page = HTTPServer((env["MICRONAUT_SERVER_HOST"], int(env["MICRONAUT_SERVER_PORT"])), Page)
threading.Thread(target=page.serve_forever, daemon=True).start()
# pika does not reconnect. This call raises when the connection closes, which ends the process.
channel.start_consuming()
raise SystemExit("Stopped consuming: the broker cancelled the consumer")
