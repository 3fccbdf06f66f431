/// The wallet's problem codes. They have a package of their own, so that every other package can use them.
@NullMarked
package dev.rensa.wallet.problem;

import org.jspecify.annotations.NullMarked;
