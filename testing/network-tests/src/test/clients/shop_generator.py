"""A shop's calls with the Python clients of openapi-generator. RestToolsIT sets the variables, and checks the output."""

import uuid
from os import environ

import explorer
import node
import wallet

WAIT = "wait=50"
shop, customer, order = environ["SHOP"], environ["CUSTOMER"], str(uuid.uuid4())
client = wallet.ApiClient(wallet.Configuration(environ["WALLET"], api_key={"ApiKey": environ["KEY"]}))
transfers, sales = wallet.TransfersApi(client), wallet.SalesApi(client)

payment = wallet.NewTransfer(recipient=customer, amount=5, memo=order)
print("transfer", transfers.create_transfer(shop, payment, idempotency_key=order, prefer=WAIT).state)
lines = wallet.NewPayout(lines=[wallet.NewPayoutLine(recipient=customer, quantity="7", memo=order)])
payout = wallet.PayoutsApi(client).create_payout(shop, order + "-2", lines, asset="POINT", kind="issue", prefer=WAIT)
print("payout", payout.quantity, payout.symbol)
sales.create_sale(wallet.NewSale(order=order + "-3", card=environ["CARD"], asset="POINT", quantity="7"), shop=shop)
print("sale", sales.get_sale(order + "-3", shop=shop, prefer=WAIT).state)

listed, before = 0, None
while True:
    page = transfers.list_transfers(shop, asset="all", memo=order, limit=1, before=before)
    listed, before = listed + len(page.transfers), page.next
    if not before:
        break
print("listed", listed)
try:
    transfers.create_transfer(shop, wallet.NewTransfer(recipient=customer, coins="1000000"))
except wallet.ApiException as refusal:
    print("refused", refusal.data.code)
assert "issued" in wallet.AssetsApi(client).export_asset_statement("POINT")

nodes = node.DefaultApi(node.ApiClient(node.Configuration(environ["NODE"])))
paid = nodes.transaction(transfers.list_transfers(shop, memo=order).transfers[0].transaction_id)
assert nodes.submit(node.SignedTransaction.from_dict(paid.to_dict())).state == "known"
index = explorer.ChainResourceApi(explorer.ApiClient(explorer.Configuration(environ["EXPLORER"])))
print("block", index.get_block(nodes.block("1").hash).height)
