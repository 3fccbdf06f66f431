package dev.rensa.bench.comparison;

import fr.acinq.secp256k1.Secp256k1;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.web3j.crypto.Hash;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.utils.Numeric;

/** An account that signs transfers of one wei as in EIP-155. */
final class EthereumAccount {

    static final long CHAIN_ID = 31_337;

    private static final long GAS_PRICE_WEI = 2_000_000_000;
    private static final long TRANSFER_GAS = 21_000;
    private static final Secp256k1 CURVE = Secp256k1.get();

    private final byte[] privateKey;
    private final byte[] publicKey;
    private final byte[] address;

    /** The same number gives the same key. */
    EthereumAccount(int number) {
        this.privateKey = Hash.sha3(("bench account " + number).getBytes(StandardCharsets.UTF_8));
        this.publicKey = CURVE.pubkeyCreate(privateKey);
        this.address = Arrays.copyOfRange(Hash.sha3(publicKey, 1, 64), 12, 32);
    }

    String address() {
        return Numeric.toHexString(address);
    }

    /** A signed transfer in hex. */
    String transfer(long nonce, EthereumAccount recipient) {
        byte[] hash = Hash.sha3(encode(nonce, recipient, CHAIN_ID, new byte[64]));
        byte[] signature = CURVE.sign(hash, privateKey, null);
        int parity = Arrays.equals(CURVE.ecdsaRecover(signature, hash, 0), publicKey) ? 0 : 1;
        return Numeric.toHexString(encode(nonce, recipient, CHAIN_ID * 2 + 35 + parity, signature));
    }

    /** Nonce, gas price, gas, recipient, value, data, v, r and s. */
    private static byte[] encode(long nonce, EthereumAccount recipient, long v, byte[] signature) {
        return RlpEncoder.encode(new RlpList(
                RlpString.create(nonce),
                RlpString.create(GAS_PRICE_WEI),
                RlpString.create(TRANSFER_GAS),
                RlpString.create(recipient.address),
                RlpString.create(1L),
                RlpString.create(new byte[0]),
                RlpString.create(v),
                RlpString.create(new BigInteger(1, signature, 0, 32)),
                RlpString.create(new BigInteger(1, signature, 32, 32))));
    }
}
