/// What the routes of all subjects share: kinds of parameters, readers of fields, lookups by id, and addresses.
@NullMarked
package dev.rensa.wallet.api.common;

import org.jspecify.annotations.NullMarked;
