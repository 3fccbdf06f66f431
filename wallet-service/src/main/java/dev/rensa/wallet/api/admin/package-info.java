/// The routes for operators: status, vault, API keys, audit log and backups.
@NullMarked
package dev.rensa.wallet.api.admin;

import org.jspecify.annotations.NullMarked;
