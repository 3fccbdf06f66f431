"""Makes two wallets, a payment and a refused payment with generated clients. Arguments: the URLs of the wallet and of a node, the
wallet's key."""

import json
import os
import sys
import time

from node_client import Client as NodeClient
from node_client.api.default import mine
from node_client.models import MineRequest
from wallet_client import AuthenticatedClient as WalletClient
from wallet_client.api.transfers import create_transfer, get_transfer
from wallet_client.api.wallets import create_wallet
from wallet_client.models import NewTransfer, NewWallet, Problem, TransferOrApproval, TransferView, WalletView

wallet = WalletClient(base_url=sys.argv[1], token=sys.argv[3], prefix="", auth_header_name="X-Rensa-Api-Key")
# Only a network without the faucet needs this key.
node = NodeClient(base_url=sys.argv[2], headers={"X-Rensa-Admin-Key": os.environ.get("RENSA_ADMIN_KEY", "")})


def expect(kind, answer):
    """The answer, which must be of this generated type."""
    if not isinstance(answer, kind):
        raise SystemExit(f"{kind.__name__} was expected, not {answer}")
    return answer


payer = expect(WalletView, create_wallet.sync(client=wallet, body=NewWallet(label="Payer in Python")))
shop = expect(WalletView, create_wallet.sync(client=wallet, body=NewWallet(label="Shop in Python")))
mine.sync(client=node, body=MineRequest(miner=payer.address, blocks=2))

payment = NewTransfer(recipient=shop.address, asset="RNS", quantity="1.5", reference="order-4711")
transfer = expect(TransferOrApproval, create_transfer.sync(payer.id, client=wallet, body=payment))
for _ in range(150):
    # A slow wallet may see several new blocks at once, so the state can skip "mined".
    if transfer.state in ("mined", "final"):
        break
    if transfer.state == "submitted":
        mine.sync(client=node, body=MineRequest(blocks=1))
    time.sleep(0.2)
    transfer = expect(TransferView, get_transfer.sync(transfer.id, client=wallet))

too_much = NewTransfer(recipient=shop.address, asset="RNS", quantity="1000000")
problem = expect(Problem, create_transfer.sync(payer.id, client=wallet, body=too_much))
refusal = {"status": problem.status, "code": problem.code}
print(json.dumps({"recipient": shop.address, "state": transfer.state, "refusal": refusal}))
