package dev.rensa.protocol.api.hold;

import java.util.List;

/** What some accounts have reserved in open holds, in the order of the request. */
public record HeldList(List<HeldView> accounts) {

    /**
     * The sums of one payer.
     *
     * @param sums one for coins and for each asset, without expiry dates. Points that have expired do not count
     * @param complete false if the node has stopped counting, so that the sums are too low
     */
    public record HeldView(String address, List<LegView> sums, boolean complete) {}
}
