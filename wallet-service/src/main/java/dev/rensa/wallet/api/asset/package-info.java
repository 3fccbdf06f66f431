/// The routes of assets: definitions, holdings and totals. Also how an operation is written in a request and shown in
/// a response. The routes that send operations are in `api.payment`, because their result is a transfer.
@NullMarked
package dev.rensa.wallet.api.asset;

import org.jspecify.annotations.NullMarked;
