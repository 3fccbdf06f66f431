package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.receipt.ProvenNetwork;

/** An account of the ledger. Two spellings of one address give equal parties. */
record Party(Id key, String address) {

    static Party parse(String address, ProvenNetwork network) {
        try {
            String key = network.account(address);
            return new Party(Id.parse(key), network.address(key));
        } catch (IllegalArgumentException e) {
            throw new JointException(
                    "invalid-address",
                    "'" + address + "' is no address of this network. Names of wallets and contacts do not work here.");
        }
    }

    @Override
    public String toString() {
        return address;
    }
}
