/** {@code sales}: payments and sales by card through the wallet and four validators. */
@NullMarked
package dev.rensa.bench.sales;

import org.jspecify.annotations.NullMarked;
