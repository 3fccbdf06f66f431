/// Cards: what a customer shows at a till, and the link to the card's page.
///
/// **A card is not a key.** Its code only names a wallet of this service, and spends nothing without a till's key. A
/// lost
/// card is therefore revoked in the database, and its points stay where they are. Every use reads the card's row, so a
/// revocation holds at once on all replicas.
///
/// **The code is derived from the link's secret.** The card's page must show the code, but only its hash is stored. The
/// page sends the secret, and the wallet derives the code again. A till sees the code and cannot get the secret from
/// it,
/// so it cannot read what the customer bought elsewhere.
///
/// **A code has 75 random bits.** With a million cards, one guess in 10¹⁶ finds a card. The same holds for somebody who
/// has the hashes, so one SHA-256 is enough.
@NullMarked
package dev.rensa.wallet.shop.card;

import org.jspecify.annotations.NullMarked;
