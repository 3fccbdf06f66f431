/// The routes of joint accounts and their proposals. Every word about a proposal comes from its signed bytes, from a
/// definition whose hash they name, or from the member's own names.
@NullMarked
package dev.rensa.wallet.api.joint;

import org.jspecify.annotations.NullMarked;
