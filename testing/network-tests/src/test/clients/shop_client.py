"""A shop's calls with openapi-python-client. RestToolsIT sets the variables, and checks the output."""

import uuid
from os import environ

import explorer_client
import node_client
from explorer_client.api.chain_resource import get_block
from node_client.api.default import block
from wallet_client import AuthenticatedClient
from wallet_client.api.payouts import create_payout
from wallet_client.api.sales import create_sale, get_sale
from wallet_client.api.transfers import create_transfer, list_transfers
from wallet_client.models import CreatePayoutKind, NewPayout, NewPayoutLine, NewSale, NewTransfer
from wallet_client.types import UNSET

shop, customer, order = environ["SHOP"], environ["CUSTOMER"], str(uuid.uuid4())
client = AuthenticatedClient(environ["WALLET"], environ["KEY"], prefix="", auth_header_name="X-Rensa-Api-Key")
waiting = {"client": client, "prefer": "wait=50"}

payment = NewTransfer(recipient=customer, amount=5, memo=order)
print("transfer", create_transfer.sync(shop, body=payment, idempotency_key=order, **waiting).state)
lines = NewPayout(lines=[NewPayoutLine(recipient=customer, quantity="7", memo=order)])
payout = create_payout.sync(
    shop, body=lines, asset="POINT", kind=CreatePayoutKind.ISSUE, idempotency_key=order + "-2", **waiting
)
print("payout", payout.quantity, payout.symbol)
sale = NewSale(order=order + "-3", card=environ["CARD"], asset="POINT", quantity="7")
create_sale.sync(client=client, body=sale, shop=shop)
print("sale", get_sale.sync(sale.order, shop=shop, **waiting).state)

listed, before = 0, UNSET
while True:
    page = list_transfers.sync(shop, client=client, asset="all", memo=order, limit=1, before=before)
    listed, before = listed + len(page.transfers), page.next_
    if not before:
        break
print("listed", listed)
print("refused", create_transfer.sync(shop, client=client, body=NewTransfer(recipient=customer, coins="1000000")).code)

first = block.sync("1", client=node_client.Client(environ["NODE"]))
print("block", get_block.sync(first.hash_, client=explorer_client.Client(environ["EXPLORER"])).height)
