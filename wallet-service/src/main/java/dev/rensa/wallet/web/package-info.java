/// The pages of the wallet, the till and the card, in English and Japanese.
///
/// **A page is only a client of the API.** The server sends markup and texts, and the script adds data as
/// plain text. The browser enforces this by a trusted-types policy. Amounts are integers of any length in the
/// script, because floating-point numbers would lose coins.
///
/// **The till stores a request before it sends it**, in the browser. A reload therefore asks about the same order
/// number. It sends a lost request again only for 30 seconds, because the customer may then have paid in cash.
@NullMarked
package dev.rensa.wallet.web;

import org.jspecify.annotations.NullMarked;
