package dev.rensa.bench.comparison;

import fr.acinq.secp256k1.Secp256k1;
import java.math.BigInteger;
import java.util.List;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.Coin;
import org.bitcoinj.base.ScriptType;
import org.bitcoinj.core.Transaction;
import org.bitcoinj.core.TransactionInput;
import org.bitcoinj.core.TransactionOutPoint;
import org.bitcoinj.core.TransactionWitness;
import org.bitcoinj.crypto.ECKey;
import org.bitcoinj.crypto.TransactionSignature;
import org.bitcoinj.script.Script;
import org.bitcoinj.script.ScriptBuilder;

/** A key that pays to itself with P2WPKH outputs (BIP 141, BIP 143). */
final class BitcoinKey {

    private final ECKey key = ECKey.fromPrivate(BigInteger.TEN);
    private final Script outputScript = ScriptBuilder.createP2WPKHOutputScript(key);
    private final Script scriptCode = ScriptBuilder.createP2PKHOutputScript(key);

    String address() {
        return key.toAddress(ScriptType.P2WPKH, BitcoinNetwork.REGTEST).toString();
    }

    /** Signs a transaction with one input, and one output per amount. The remainder is its fee. */
    Transaction spend(TransactionOutPoint coin, Coin value, List<Coin> amounts) {
        Transaction transaction = new Transaction();
        TransactionInput input = transaction.addInput(coin.hash(), coin.index(), ScriptBuilder.createEmpty());
        amounts.forEach(amount -> transaction.addOutput(amount, outputScript));
        byte[] hash = transaction
                .hashForWitnessSignature(0, scriptCode, value, Transaction.SigHash.ALL, false)
                .getBytes();
        byte[] compact = Secp256k1.get().sign(hash, key.getPrivKeyBytes(), null);
        TransactionSignature signature =
                new TransactionSignature(new BigInteger(1, compact, 0, 32), new BigInteger(1, compact, 32, 32));
        transaction.replaceInput(0, input.withWitness(TransactionWitness.redeemP2WPKH(signature, key)));
        return transaction;
    }
}
