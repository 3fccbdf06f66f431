package dev.rensa.explorer.api;

import java.net.URI;
import java.util.Optional;

/** The address of the wallet for browsers; empty if none is configured. */
public record WalletLink(Optional<URI> url) {}
