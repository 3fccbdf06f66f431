package dev.rensa.service.request;

/**
 * The codes of invalid requests. A service produces its own bean if it has other codes than {@code malformed-request}.
 *
 * @param invalid for a parameter or field that has the wrong type or breaks a constraint
 */
public record RequestCodes(String invalid, String missingBody) {}
