"""Lists this process in the service registry, by publishing heartbeats as CloudEvents."""
import itertools
import json
import uuid
from datetime import datetime, timezone

import pika

SECONDS = 5


class Heartbeats:
    def __init__(self, channel, service, address, port, consumes):
        self.channel, self.sequence = channel, itertools.count(1)
        self.instance = {"instanceId": str(uuid.uuid4()), "service": service}
        self.details = {
            "address": address, "port": port, "version": "1.0", "interval": f"PT{SECONDS}S",
            "startedAt": datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ"),
            "profile": {"ready": True, "foreign": False, "publishes": [], "consumes": consumes, "answers": [], "documents": {}},
        }

    def start(self):
        self.publish("registry.heartbeat.v1", self.details)
        self.channel.connection.call_later(SECONDS, self.start)

    def leave(self):
        self.publish("registry.left.v1", {})

    def publish(self, event_type, data):
        message_id = str(uuid.uuid4())
        attributes = {"specversion": "1.0", "id": message_id, "source": "/" + self.instance["service"], "type": event_type,
                      "sequence": str(next(self.sequence))}
        properties = pika.BasicProperties(message_id=message_id, type=event_type, content_type="application/json",
                                          headers={"cloudEvents:" + name: value for name, value in attributes.items()})
        self.channel.basic_publish("registry", event_type, json.dumps(self.instance | data), properties)
