/// The routes of assets: operations, holdings, definitions and statements.
@NullMarked
package dev.rensa.wallet.api.asset;

import org.jspecify.annotations.NullMarked;
