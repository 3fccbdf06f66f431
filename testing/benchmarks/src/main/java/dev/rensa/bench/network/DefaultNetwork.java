package dev.rensa.bench.network;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.ServiceProgram;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validators on loopback, optionally with a wallet. The command {@code genesis} makes their genesis, so a benchmark
 * measures the defaults that users get. Only the initial balances are replaced. Closing it stops every process.
 */
public final class DefaultNetwork implements AutoCloseable {

    private static final Amount COINS_EACH = Amount.ofCoins(1_000_000);
    private static final Amount COINS_OF_A_WALLET = Amount.ofCoins(1_000);
    private static final Duration FUNDING_BOUND = Duration.ofSeconds(60);

    /** Pays for new wallets. Its number is negative, so callers' accounts never share its nonces. */
    private final FundedAccount treasury = new FundedAccount(-1);

    private final ServiceProgram program;
    private final Genesis genesis;
    private final LocalNetwork network;
    private @Nullable LocalWallet wallet;

    /**
     * Prepares the network; nothing is started.
     *
     * @param accounts each gets a million coins
     */
    public DefaultNetwork(Path directory, int validators, List<FundedAccount> accounts) {
        this(ServiceProgram.selected(), directory, validators, accounts);
    }

    /** The same with the programs of any build, and therefore with the defaults of that build. */
    public DefaultNetwork(ServiceProgram program, Path directory, int validators, List<FundedAccount> accounts) {
        this.program = program;
        this.genesis = created(program, directory.resolve("genesis"), validators)
                .withAllocations(Stream.concat(Stream.of(treasury), accounts.stream())
                        .map(account -> new Allocation(account.publicKey(), COINS_EACH))
                        .toList());
        this.network = LocalNetwork.ofValidators(directory, validators, validators, genesis, Map.of());
    }

    private static Genesis created(ServiceProgram program, Path folder, int validators) {
        List<String> arguments = new ArrayList<>(program.command("node-service", Map.of()));
        arguments.addAll(List.of("genesis", "--name", "bench", "--for-tests", "--directory", folder.toString()));
        for (int i = 0; i < validators; i++) {
            arguments.add("--validator-key=" + new Address("validator", ValidatorKeys.publicKey(i)));
        }
        try {
            Process command = new ProcessBuilder(arguments)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (command.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("the command genesis failed");
            }
            return GenesisDocument.parse(Files.readString(folder.resolve("genesis.json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the validators and waits until they are connected. */
    public void start() {
        network.start(network.nodes().size(), program);
    }

    /** Starts the validators and a wallet that knows all of them, and waits until all are ready. */
    public LocalWallet startWithWallet(Map<String, String> walletSettings) {
        LocalWallet started = new LocalWallet(network, "wallet", walletSettings);
        wallet = started;
        started.start(program);
        start();
        started.awaitReady();
        return started;
    }

    /** Creates a wallet with 1,000 coins. Returns when they are final and every running node knows of them. */
    public RensaWallet fundedWallet(String label) {
        if (wallet == null) {
            throw new IllegalStateException("the network was started without a wallet");
        }
        RensaWallet created = wallet.client().wallets().create(NewWallet.labelled(label));
        Address address = Address.parse(created.address(), genesis.addressPrefix());
        network.running()
                .getFirst()
                .client()
                .submit(List.of(
                        treasury.transfer(genesis.networkHash(), address.key(), COINS_OF_A_WALLET, Amount.ZERO)));
        for (LocalNode node : network.running()) {
            Await.until(
                    label + " has coins",
                    FUNDING_BOUND,
                    network::summary,
                    () -> node.client().account(created.address()).balance() > 0);
        }
        return created;
    }

    public Genesis genesis() {
        return genesis;
    }

    public LocalNetwork network() {
        return network;
    }

    @Override
    public void close() {
        try (network) {
            if (wallet != null) {
                wallet.close();
            }
        }
    }
}
