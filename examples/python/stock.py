"""Counts the ordered units of each product and serves the counts over HTTP."""
import json
import os
import signal
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pika

from heartbeats import Heartbeats
from units import CONSUMES, count, ordered

env = os.environ


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path not in ("/", "/health/readiness"):
            return self.send_error(404)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(dict(ordered)).encode())


def handle(channel, method, properties, body):
    count(properties.type, json.loads(body))
    channel.basic_ack(method.delivery_tag)


host, port = env["RABBITMQ_ADDRESSES"].split(",")[0].split(":")
login = pika.PlainCredentials(env["RABBITMQ_USERNAME"], env["RABBITMQ_PASSWORD"])
broker = pika.BlockingConnection(pika.ConnectionParameters(host, int(port), env["RABBITMQ_VIRTUAL_HOST"], login))
channel = broker.channel()
channel.basic_qos(prefetch_count=100)
channel.basic_consume("stock.events", handle)
address = env["MICRONAUT_SERVER_HOST"], int(env["MICRONAUT_SERVER_PORT"])
page = HTTPServer(address, Page)
threading.Thread(target=page.serve_forever, daemon=True).start()
heartbeats = Heartbeats(channel, "stock", *address, consumes=CONSUMES)
heartbeats.start()
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
while not stopping.is_set():
    # pika does not reconnect. This call raises when the connection closes, which ends the process.
    broker.process_data_events(time_limit=1)
    if not channel.consumer_tags:
        raise SystemExit("Stopped consuming: the broker cancelled the consumer")
heartbeats.leave()
broker.close()
