// A shop's calls with the TypeScript clients of openapi-generator. RestToolsIT sets the variables, and checks the output.
import * as explorer from "./typescript-fetch/explorer/index.js";
import * as node from "./typescript-fetch/node/index.js";
import * as wallet from "./typescript-fetch/wallet/index.js";

const { SHOP: id = "", CUSTOMER: recipient = "", CARD: card = "", KEY, WALLET, NODE, EXPLORER } = process.env;
const [memo, order, prefer] = [crypto.randomUUID(), crypto.randomUUID(), "wait=50"];
const settings = new wallet.Configuration({ basePath: WALLET, apiKey: KEY });
const transfers = new wallet.TransfersApi(settings);
const sales = new wallet.SalesApi(settings);

const newTransfer = { recipient, amount: 5, memo };
console.log("transfer", (await transfers.createTransfer({ id, newTransfer, idempotencyKey: memo, prefer })).state);
const payout = await new wallet.PayoutsApi(settings).createPayout({
    id,
    newPayout: { lines: [{ recipient, quantity: "7", memo }] },
    asset: "POINT",
    kind: "issue",
    idempotencyKey: order,
    prefer,
});
console.log("payout", payout.quantity, payout.symbol);
await sales.createSale({ shop: id, newSale: { order, card, asset: "POINT", quantity: "7" } });
console.log("sale", (await sales.getSale({ shop: id, order, prefer })).state);

let listed = 0;
let before: string | undefined;
do {
    const page = await transfers.listTransfers({ id, asset: "all", memo, limit: 1, before });
    listed += page.transfers.length;
    before = page.next;
} while (before);
console.log("listed", listed);
try {
    await transfers.createTransfer({ id, newTransfer: { recipient, coins: "1000000" } });
} catch (error) {
    console.log("refused", wallet.ProblemFromJSON(await (error as wallet.ResponseError).response.json()).code);
}

const { hash } = await new node.DefaultApi(new node.Configuration({ basePath: NODE })).block({ block: "1" });
const index = new explorer.ChainResourceApi(new explorer.Configuration({ basePath: EXPLORER }));
console.log("block", (await index.getBlock({ hash })).height);
