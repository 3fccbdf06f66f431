// Makes two wallets, a payment and a refused payment with generated clients. Arguments: the URLs of the wallet and of a node,
// the wallet's key.
import { setTimeout as pause } from "node:timers/promises";
import createClient from "openapi-fetch";
import type { paths as NodePaths } from "./node.js";
import type { components, paths as WalletPaths } from "./wallet.js";

type Problem = components["schemas"]["Problem"];

const [walletUrl = "", nodeUrl = "", key = ""] = process.argv.slice(2);
const wallet = createClient<WalletPaths>({ baseUrl: walletUrl, headers: { "X-Rensa-Api-Key": key } });
// Only a network without the faucet needs this key.
const adminKey = process.env.RENSA_ADMIN_KEY ?? "";
const node = createClient<NodePaths>({ baseUrl: nodeUrl, headers: { "X-Rensa-Admin-Key": adminKey } });

function answer<T>(result: { data?: T; error?: Problem }): T {
    if (result.data === undefined) {
        throw new Error(`${result.error?.code}: ${result.error?.detail}`);
    }
    return result.data;
}

const payer = answer(await wallet.POST("/wallets", { body: { label: "Payer in TypeScript" } }));
const shop = answer(await wallet.POST("/wallets", { body: { label: "Shop in TypeScript" } }));
answer(await node.POST("/mine", { body: { miner: payer.address, blocks: 2 } }));

const accepted = answer(
    await wallet.POST("/wallets/{id}/transfers", {
        params: { path: { id: payer.id } },
        body: { recipient: shop.address, asset: "RNS", quantity: "1.5", reference: "order-4711" },
    }),
);
let state: string = accepted.state;
// A slow wallet may see several new blocks at once, so the state can skip "mined".
for (let attempt = 0; attempt < 150 && !["mined", "final"].includes(state); attempt++) {
    if (state === "submitted") {
        answer(await node.POST("/mine", { body: { blocks: 1 } }));
    }
    await pause(200);
    state = answer(
        await wallet.GET("/transfers/{transferId}", { params: { path: { transferId: accepted.id } } }),
    ).state;
}

const refused = await wallet.POST("/wallets/{id}/transfers", {
    params: { path: { id: payer.id } },
    body: { recipient: shop.address, asset: "RNS", quantity: "1000000" },
});
const problem: Problem | undefined = refused.error;
console.log(
    JSON.stringify({ recipient: shop.address, state, refusal: { status: problem?.status, code: problem?.code } }),
);
