/// Recovers the lots of an account whose key is lost or stolen.
///
/// **The freeze is a transaction of its own.** It depends on nothing that the holder can change, so the holder cannot
/// make it fail. A reclaim names exact amounts. It is therefore planned only when the freeze is final, and the lots no
/// longer change.
///
/// **Each step is a transfer whose idempotency key has its number.** The row of a recovery says only that it is open
/// or why it failed. After a crash, or on another replica, the transfers show where to continue.
@NullMarked
package dev.rensa.wallet.shop.lostkey;

import org.jspecify.annotations.NullMarked;
