package dev.rensa.protocol.api.asset;

import java.util.List;

/**
 * The first page of lots of several accounts, at one block.
 *
 * @param accounts in the order of the request
 */
public record LotsList(List<LotsView> accounts) {}
