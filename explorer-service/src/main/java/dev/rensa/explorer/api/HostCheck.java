package dev.rensa.explorer.api;

import dev.rensa.service.http.HttpProblem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.origin.RequestOrigin;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the explorer answer only under known host names. It needs no key, so a foreign web page could otherwise point
 * its own name at the explorer, and read the ledger through a visitor's browser (DNS rebinding).
 *
 * <p>Unlike node and wallet, it checks calls from other machines too. A proxy or a container's published port would
 * otherwise let such a page pass.
 *
 * @param names in lower case; one that begins with {@code *.} stands for all names below it
 */
record HostCheck(Set<String> names) {

    /** The problem of a call that a foreign page may have made. */
    Optional<ProblemException> refusal(RequestOrigin origin) {
        String host = origin.hostName();
        boolean isKnown = host.isEmpty()
                || host.equals("localhost")
                || origin.namesAddress()
                || names.stream()
                        .anyMatch(name -> name.startsWith("*.") ? host.endsWith(name.substring(1)) : host.equals(name));
        return isKnown
                ? Optional.empty()
                : Optional.of(new ProblemException(
                        HttpProblem.FOREIGN_ORIGIN,
                        "the explorer does not know the name in this call's Host header: use localhost or an IP"
                                + " address, or add the name to rensa.explorer.allowed-hosts"));
    }
}
