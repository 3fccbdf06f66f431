package dev.rensa.wallet.api.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.Signer;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.joint.Intent;
import dev.rensa.wallet.joint.JointAccount;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads requests about joint accounts. */
@Singleton
final class JointReader {

    private final WalletLookup wallets;
    private final JointAccounts accounts;
    private final AssetLookup assets;
    private final Presenter presenter;

    JointReader(WalletLookup wallets, JointAccounts accounts, AssetLookup assets, Presenter presenter) {
        this.wallets = wallets;
        this.accounts = accounts;
        this.assets = assets;
        this.presenter = presenter;
    }

    JointAccount account(String wallet, String address) {
        return accounts.get(wallets.wallet(wallet).id(), key(address, "address"));
    }

    PublicKey key(@Nullable String address, String field) {
        return RequestReader.address(address, field, presenter.prefix());
    }

    JointAccounts.Wanted wanted(JointBodies.NewJointAccount body) {
        Map<SignerKey, String> names = names(body.signers());
        if (body.required() == null) {
            if (body.address() == null) {
                throw ProblemException.malformed("give `required` and `signers`, or the account's `address`");
            }
            return new JointAccounts.Wanted(body.name().strip(), key(body.address(), "address"), null, names);
        }
        JointPolicy first = policy(body.required(), names);
        if (body.address() != null && !key(body.address(), "address").equals(first.account())) {
            throw new ProblemException(
                    RejectionReason.INVALID_POLICY,
                    "these signers have the address " + presenter.address(first.account())
                            + ". If the signers have changed since the account began, leave `required` out");
        }
        return new JointAccounts.Wanted(body.name().strip(), first.account(), first, names);
    }

    Intent intent(JointBodies.NewProposal body) {
        if (body.required() == null && body.signers() == null) {
            return payment(body);
        }
        if (body.required() == null
                || Stream.of(body.recipient(), body.asset(), body.memo()).anyMatch(Objects::nonNull)
                || RequestReader.isGiven(body.quantity())
                || RequestReader.isGiven(body.amount())) {
            throw ProblemException.malformed("a change of the signers has `required` and `signers`, and nothing else");
        }
        Map<SignerKey, String> names = names(body.signers());
        return new Intent.Change(policy(body.required(), names), names, 0);
    }

    private Intent payment(JointBodies.NewProposal body) {
        PublicKey recipient = key(body.recipient(), "recipient");
        String memo = RequestReader.memo(body.memo());
        if (RequestReader.isGiven(body.amount()) == RequestReader.isGiven(body.quantity())) {
            throw ProblemException.malformed("give either `quantity` (a decimal text such as \"1.5\") or `amount`");
        }
        if (body.asset() == null || assets.isCoin(body.asset())) {
            Amount coins = RequestReader.amount(body.amount(), RequestReader.asCoins(body.quantity(), null));
            return new Intent.Coins(recipient, coins, memo, 0);
        }
        AssetDefinition asset = assets.named(body.asset());
        long units = OperationReader.units(body.amount(), body.quantity(), asset);
        return new Intent.Asset(
                asset, new AssetOperation.Send(asset.id(), recipient, Placeholders.NO_LOT, units, memo), 0);
    }

    /** The fields as they were written. Databases have hashes of this text, so it must not change. */
    static String content(JointBodies.NewProposal body) {
        return Stream.of(
                        body.recipient(),
                        body.asset(),
                        RequestReader.isGiven(body.quantity()) ? body.quantity() : null,
                        RequestReader.isGiven(body.amount()) ? body.amount() : null,
                        body.memo(),
                        body.required(),
                        body.signers())
                .map(field -> Objects.toString(field, ""))
                .collect(Collectors.joining("\0"));
    }

    /** Reads signer lines. A key that is not on the curve could never sign, so it is refused. */
    static Map<SignerKey, String> names(@Nullable List<String> lines) {
        Map<SignerKey, String> names = new HashMap<>();
        for (String line : Objects.requireNonNullElse(lines, List.<String>of())) {
            try {
                Signer signer = Signer.parse(line);
                if (names.containsValue(signer.name())
                        || names.put(SignerKey.fromHex(signer.key()), signer.name()) != null) {
                    throw new ProblemException(
                            WalletProblem.INVALID_SIGNER, "each signer needs a name and a key of its own");
                }
            } catch (JointException e) {
                throw new ProblemException(
                        WalletProblem.INVALID_SIGNER, "signer line " + (names.size() + 1) + ": " + e.getMessage());
            }
        }
        return names;
    }

    private static JointPolicy policy(int required, Map<SignerKey, String> names) {
        try {
            return JointPolicy.of(required, names.keySet());
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }
}
