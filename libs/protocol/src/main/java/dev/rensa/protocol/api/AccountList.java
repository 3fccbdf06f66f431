package dev.rensa.protocol.api;

import java.util.List;

/**
 * Several accounts. Each is read by itself, so their heights can differ.
 *
 * @param accounts in the order of the request
 */
public record AccountList(List<AccountView> accounts) {}
