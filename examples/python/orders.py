"""Takes orders that a customer's wallet pays to a shop's wallet. docs/build/payments.md explains the steps.

    orders.py take NUMBER QUANTITY SYMBOL    stores an order, pays it, and waits for the webhook `entry.final`
    orders.py reconcile DAY                  compares the shop's entries of a day in UTC with the stored orders

Variables: WALLET (the service's URL), APP_KEY, WEBHOOK_PORT, WEBHOOK_SECRET, and the wallet ids CUSTOMER and SHOP.
"""

import base64
import hmac
import json
import os
import sqlite3
import sys
import time
from collections import Counter
from decimal import Decimal
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

ATTEMPTS = 8
WAIT_SECONDS = 10
WEBHOOK_WAIT_SECONDS = 180
MAX_WEBHOOK_AGE_SECONDS = 300
MAX_WEBHOOK_BYTES = 65_536

database = sqlite3.connect("orders.db", isolation_level=None)
database.execute(
    "CREATE TABLE IF NOT EXISTS orders"
    " (reference TEXT PRIMARY KEY, payer TEXT, quantity TEXT, symbol TEXT, paid_on TEXT)"
)


def refusal(problem, idempotency_key):
    """Only the field `outcome` tells what became of earlier attempts with the same key."""
    is_open = idempotency_key and not (problem.startswith("{") and "outcome" in json.loads(problem))
    advice = "\nAn earlier attempt may be paid. Remove the cause, and run the same command again." if is_open else ""
    return f"The wallet refused the request: {problem}{advice}"


def call(path, body=None, idempotency_key=None):
    """Calls the wallet service, and repeats the unchanged request while the outcome is unknown."""
    headers = {"X-Rensa-Api-Key": os.environ["APP_KEY"], "Content-Type": "application/json"}
    if idempotency_key:
        headers.update({"Idempotency-Key": idempotency_key, "Prefer": f"wait={WAIT_SECONDS}"})
    request = Request(os.environ["WALLET"] + path, json.dumps(body).encode() if body else None, headers)
    for attempt in range(ATTEMPTS):
        pause = min(2**attempt, 30)
        try:
            with urlopen(request, timeout=2 * WAIT_SECONDS) as response:
                return json.load(response)
        except HTTPError as error:
            if error.code != 429 and error.code < 500:
                sys.exit(refusal(error.read().decode(), idempotency_key))
            failure, pause = error, int(error.headers.get("Retry-After", pause))
        except (OSError, HTTPException) as error:
            failure = error
        print(f"{failure}; waiting for {pause} s", file=sys.stderr)
        time.sleep(pause)
    sys.exit("The outcome is unknown. Run the same command again.")


def pay(payer, payment, idempotency_key):
    """Returns when the payment is final."""
    for _ in range(ATTEMPTS):
        transfer = call(f"/wallets/{payer}/transfers", payment, idempotency_key)
        if transfer["state"] == "final":
            return
        if transfer["state"] in ("failed", "replaced", "expired", "refused"):
            sys.exit(f"The payment has ended unpaid ({transfer['state']}). A new attempt needs a new order number.")
    sys.exit(f"The payment is still open ({transfer['state']}). Run the same command again.")


def is_authentic(headers, body):
    """Checks the signature and the age of a webhook request, as Standard Webhooks specifies."""
    secret = base64.b64decode(os.environ["WEBHOOK_SECRET"].removeprefix("whsec_"))
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
    expected = b"v1," + base64.b64encode(hmac.digest(secret, signed, "sha256"))
    return (
        hmac.compare_digest(expected, headers.get("webhook-signature", "").encode())
        and abs(time.time() - int(headers["webhook-timestamp"])) <= MAX_WEBHOOK_AGE_SECONDS
    )


def is_income(entry):
    return entry["kind"] in ("payment", "transfer", "take", "price") and Decimal(entry["netQuantity"]) > 0


def terms(entry):
    """What an entry must have in common with its order. A payment from another wallet service has no reference."""
    return entry.get("reference", "no reference"), plain(entry["netQuantity"]), entry["symbol"]


def plain(quantity):
    return f"{Decimal(quantity).normalize():f}"


def mark_paid(entry):
    """Marks the order with these terms as paid. A repeated event changes nothing."""
    database.execute(
        "UPDATE orders SET paid_on = date(? / 1000, 'unixepoch')"
        " WHERE reference = ? AND quantity = ? AND symbol = ? AND paid_on IS NULL",
        (entry["atMillis"], *terms(entry)),
    )


class Webhook(BaseHTTPRequestHandler):
    timeout = WAIT_SECONDS

    def do_POST(self):
        length = int(self.headers.get("Content-Length", 0))
        body = self.rfile.read(length) if 0 < length <= MAX_WEBHOOK_BYTES else b""
        if not is_authentic(self.headers, body):
            self.send_error(401, "Wrong signature or timestamp")
            return
        event = json.loads(body)
        print("Webhook:", json.dumps(event, indent=2))
        entry = event["data"]
        if event["type"] == "entry.final" and entry["walletId"] == os.environ["SHOP"] and is_income(entry):
            mark_paid(entry)
        self.send_response(204)
        self.end_headers()

    def log_request(self, code="-", size="-"):
        """Only errors are logged."""


def take(number, quantity, symbol):
    reference, quantity = f"order-{number}", plain(quantity)
    # The order is stored first, so that a run after a crash sends the same request from the same wallet.
    order = (reference, os.environ["CUSTOMER"], quantity, symbol)
    database.execute("INSERT OR IGNORE INTO orders VALUES (?, ?, ?, ?, NULL)", order)
    if database.execute("SELECT * FROM orders WHERE reference = ?", (reference,)).fetchone()[:4] != order:
        sys.exit(f"Order {number} exists with another customer or amount.")

    # A real application serves its webhook all the time.
    with HTTPServer(("127.0.0.1", int(os.environ["WEBHOOK_PORT"])), Webhook) as server:
        shop = call(f"/wallets/{os.environ['SHOP']}")["address"]
        payment = {"recipient": shop, "asset": symbol, "quantity": quantity, "reference": reference}
        pay(os.environ["CUSTOMER"], payment, reference)
        print("The transfer is final.")
        await_webhook(server, reference)
    print(f"Order {number} is paid.")


def await_webhook(server, reference):
    server.timeout = 1
    deadline = time.monotonic() + WEBHOOK_WAIT_SECONDS
    while database.execute("SELECT 1 FROM orders WHERE reference = ? AND paid_on IS NULL", (reference,)).fetchone():
        if time.monotonic() > deadline:
            sys.exit("No webhook has arrived. GET /webhooks shows the result of the last attempt.")
        server.handle_request()


def entry_pages(day):
    query = {"from": day, "to": day}
    while True:
        page = call(f"/wallets/{os.environ['SHOP']}/entries?{urlencode(query)}")
        yield page
        if "next" not in page:
            return
        query["after"] = page["next"]


def reconcile(day):
    pages = list(entry_pages(day))
    received = Counter(terms(entry) for page in pages for entry in page["entries"] if is_income(entry))
    ordered = Counter(database.execute("SELECT reference, quantity, symbol FROM orders WHERE paid_on = ?", (day,)))
    for verdict, entries in (
        ("matches", received & ordered),
        ("only on the ledger", received - ordered),
        ("only in orders.db", ordered - received),
    ):
        for reference, quantity, symbol in entries.elements():
            print(f"{reference}, {quantity} {symbol}: {verdict}")
    print("The day is settled." if all(page["settled"] for page in pages) else "The day is not settled yet.")
    sys.exit(0 if received == ordered else 1)


if len(sys.argv) == 5 and sys.argv[1] == "take":
    take(*sys.argv[2:])
elif len(sys.argv) == 3 and sys.argv[1] == "reconcile":
    reconcile(sys.argv[2])
else:
    sys.exit(__doc__)
