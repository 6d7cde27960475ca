#!/usr/bin/env python3
# Answers Convoy's cutover webhook on 127.0.0.1:9000. ORDERS_HOOK_KEY holds the signing key.
import base64
import hashlib
import hmac
import json
import os
import time
from email.message import Message
from http.server import BaseHTTPRequestHandler, HTTPServer

KEY = base64.b64decode(os.environ["ORDERS_HOOK_KEY"].removeprefix("whsec_"))
begun: dict[str, float] = {}


def is_from_convoy(headers: Message, body: bytes) -> bool:
    if abs(time.time() - int(headers.get("webhook-timestamp", 0))) > 300:
        return False
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
    expected = "v1," + base64.b64encode(hmac.new(KEY, signed, hashlib.sha256).digest()).decode()
    return any(hmac.compare_digest(expected, one) for one in headers.get("webhook-signature", "").split())


class Hook(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        if not is_from_convoy(self.headers, body):
            return self.answer(401, {"reason": "the signature is not Convoy's"})
        since = begun.setdefault(json.loads(body)["id"], time.time())  # Start moving the clients here, once per id.
        if time.time() - since < 20:  # Check their progress here.
            return self.answer(202, {"answer": "not-yet", "retryAfter": "PT5S", "reason": "clients are moving"})
        self.answer(200, {"answer": "yes"})

    def answer(self, status: int, content: dict[str, str]) -> None:
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(content).encode())


HTTPServer(("127.0.0.1", 9000), Hook).serve_forever()
