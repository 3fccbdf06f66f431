// A shop's calls with the types of openapi-typescript. RestToolsIT sets the variables, and checks the output.
import createClient from "openapi-fetch";
import type { paths as Explorer } from "./explorer.js";
import type { paths as Node } from "./node.js";
import type { paths as Wallet } from "./wallet.js";

const { SHOP: id = "", CUSTOMER: recipient = "", CARD: card = "", KEY, WALLET, NODE, EXPLORER } = process.env;
const [memo, order, path] = [crypto.randomUUID(), crypto.randomUUID(), { id }];
const wallet = createClient<Wallet>({ baseUrl: WALLET, headers: { "X-Rensa-Api-Key": KEY, Prefer: "wait=50" } });

const paid = await wallet.POST("/wallets/{id}/transfers", { params: { path }, body: { recipient, amount: 5, memo } });
console.log("transfer", paid.data?.transactionId && paid.data.state);
const payout = await wallet.POST("/wallets/{id}/payouts", {
    params: { path, query: { asset: "POINT", kind: "issue" }, header: { "Idempotency-Key": order } },
    body: { lines: [{ recipient, quantity: "7", memo }] },
});
console.log("payout", payout.data?.quantity, payout.data?.symbol);
const query = { shop: id };
await wallet.POST("/sales", { params: { query }, body: { order, card, asset: "POINT", quantity: "7" } });
console.log("sale", (await wallet.GET("/sales/{order}", { params: { path: { order }, query } })).data?.state);

async function count(before?: string): Promise<number> {
    const params = { path, query: { asset: "all", memo, limit: 1, before } };
    const { data } = await wallet.GET("/wallets/{id}/transfers", { params });
    return data!.transfers.length + (data!.next ? await count(data!.next) : 0);
}
console.log("listed", await count());
const body = { recipient, coins: "1000000" };
console.log("refused", (await wallet.POST("/wallets/{id}/transfers", { params: { path }, body })).error?.code);

const first = await createClient<Node>({ baseUrl: NODE }).GET("/blocks/{block}", { params: { path: { block: "1" } } });
const explorer = createClient<Explorer>({ baseUrl: EXPLORER });
const block = await explorer.GET("/api/block/{hash}", { params: { path: { hash: first.data!.hash } } });
console.log("block", block.data?.height);
