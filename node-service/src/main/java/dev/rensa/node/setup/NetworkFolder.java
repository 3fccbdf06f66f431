package dev.rensa.node.setup;

import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The files of a new network. */
final class NetworkFolder {
    static final String SECRETS = "secrets.yaml";
    static final String VALUES = "values.yaml";
    static final String WORDS = "owner-words.txt";

    private static final String GENESIS = "genesis.json";
    private static final String PARTS = "genesis-parts.yaml";
    private static final String MEMBERS = "members.txt";
    private static final String TREASURY = "treasury.json";

    /** With the hash and the longest suffix a name has at most 63 characters. */
    private static final int NAME_LETTERS = 40;

    private static final int HASH_DIGITS = 8;

    /** Helm keeps the values and all manifests of a release in one Secret of 1 MiB, so it has the document twice. */
    private static final int MAX_INLINE_CHARACTERS = 256 << 10;

    /** Wallet and explorer read the whole genesis. The chart's default memory is enough for this many accounts. */
    private static final int ACCOUNTS_IN_DEFAULT_MEMORY = 200_000;

    private static final String MORE_MEMORY = """
          resources:
            limits:
              memory: 2Gi
        """;

    private final OutputFolder folder;
    private final boolean forTests;

    /**
     * Checks the folder.
     *
     * @param forTests whether the network has the faucet, which a node in production refuses
     * @throws SetupException if it has files of another network
     */
    NetworkFolder(Path directory, boolean forTests) {
        this.forTests = forTests;
        this.folder = new OutputFolder(directory, GENESIS, PARTS, SECRETS, VALUES, WORDS, MEMBERS, TREASURY);
    }

    /**
     * Writes the files.
     *
     * @param secrets empty if other organisations have the validators' keys
     * @param members the founders of a closed network
     * @param treasury the account file, if a joint account owns the coins
     * @return lines that describe the files and the next steps
     */
    List<String> write(
            Genesis genesis,
            Optional<InstallationSecrets> secrets,
            Optional<Mnemonic> words,
            Optional<MemberList> members,
            Optional<String> treasury) {
        // This can fail, and must not leave a genesis whose keys were never written.
        secrets.ifPresent(_ -> folder.hideFromGit(SECRETS));
        words.ifPresent(_ -> folder.hideFromGit(WORDS));
        String hash = genesis.networkHash().toHex();
        // The hash makes the name unique: Secrets of the same name would replace the keys of another network.
        String name = objectName(genesis.name()) + "-" + hash.substring(0, HASH_DIGITS);
        String document = GenesisDocument.of(genesis).toJson() + "\n";
        members.ifPresent(list ->
                folder.write(MEMBERS, list.toText(), "the names, keys and addresses of the members; not secret"));
        treasury.ifPresent(file -> folder.write(
                TREASURY, file, "the joint account that owns all coins; send it to every signer; not secret"));
        folder.write(GENESIS, document, "the rules and initial balances; every node needs it, and it is not secret");
        boolean inParts = document.length() > MAX_INLINE_CHARACTERS;
        String source = inParts ? writeParts(document, name + "-genesis") : "  document: |\n" + document.indent(4);
        folder.write(VALUES, values(genesis, hash, source, secrets.map(it -> it.values(name))), "values for the chart");
        secrets.ifPresent(it -> folder.writeSecret(
                SECRETS, it.manifests(name), "the validators' keys and other secrets, for Kubernetes; keep it secret"));
        words.ifPresent(
                it -> folder.writeSecret(
                        WORDS,
                        it.words() + "\n",
                        "recovery words of the account that owns all coins; import them in the wallet, then store the file offline"));

        List<String> lines = new ArrayList<>();
        folder.describe().forEach(line -> lines.add("  " + line));
        lines.add("");
        if (members.isPresent()) {
            lines.addAll(stepsOfMembers(hash, inParts));
        } else {
            lines.addAll(secrets.isPresent() ? stepsOfOneOperator(inParts) : stepsOfOrganisations(hash, inParts));
        }
        return lines;
    }

    /** A name that Kubernetes permits. */
    private static String objectName(String networkName) {
        String letters = networkName
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return letters.isEmpty() ? "network" : letters.substring(0, Math.min(letters.length(), NAME_LETTERS));
    }

    /** Writes the document as ConfigMaps, and returns the values that name them. */
    private String writeParts(String document, String name) {
        List<byte[]> parts = GenesisParts.split(document);
        StringBuilder yaml =
                new StringBuilder("# Use kubectl create. These objects are too large for kubectl apply.\n");
        for (int i = 0; i < parts.size(); i++) {
            yaml.append("""
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: %s-%s
                immutable: true
                binaryData:
                  %s: "%s"
                """.formatted(
                    name, i, GenesisParts.fileName(i), Base64.getEncoder().encodeToString(parts.get(i))));
        }
        folder.write(PARTS, yaml.toString(), "the same document as ConfigMaps, because it is too large for the values");
        return "  existingConfigMap: " + name + "\n  parts: " + parts.size() + "\n";
    }

    private String values(Genesis genesis, String hash, String source, Optional<String> ofSecrets) {
        String values = """
            # Values for the Helm chart.
            production: %s
            genesis:
              networkHash: "%s"
            """.formatted(!forTests, hash) + source;
        // An entry of an asset takes twice the text of an account.
        if (genesis.allocations().size() + 2 * genesis.assetEntries().size() <= ACCOUNTS_IN_DEFAULT_MEMORY) {
            return values + ofSecrets.orElse("");
        }
        return values + ofSecrets.orElse("wallet:\n") + MORE_MEMORY + "explorer:\n" + MORE_MEMORY;
    }

    private List<String> stepsOfOneOperator(boolean inParts) {
        return List.of(
                "After ./rensa publish, replace helm/rensa below by the published chart (docs/operate/production.md).",
                "Try it here:         ./rensa up --genesis " + folder.file(GENESIS),
                "Run it in a cluster: kubectl apply -f " + folder.file(SECRETS) + " && " + createParts(inParts)
                        + "helm install NAME helm/rensa -f " + folder.file(VALUES) + ownValues());
    }

    private List<String> stepsOfMembers(String hash, boolean inParts) {
        return List.of(
                "Send " + GENESIS + ", " + MEMBERS + " and the network's hash to every founder.",
                "Each puts both files beside its folder validator, and runs:",
                "  ./rensa up --genesis " + GENESIS,
                "Or, in a cluster" + (inParts ? ", after it has also read " + PARTS + " and " + VALUES : "") + ":",
                installationOfOrganisation(hash, inParts) + " --set-file members.list=" + MEMBERS);
    }

    private List<String> stepsOfOrganisations(String hash, boolean inParts) {
        return List.of(
                inParts
                        ? "Send " + PARTS + " and " + VALUES + " to every organisation. Each reads them, and then runs:"
                        : "Send " + GENESIS + " and the network's hash to every organisation. Each then runs:",
                installationOfOrganisation(hash, inParts));
    }

    /** Values can replace the image that gets a key, so an organisation should not need those of another. */
    private String installationOfOrganisation(String hash, boolean inParts) {
        String own = "  kubectl apply -f validator/" + SECRETS + " && " + createParts(inParts)
                + "helm install NAME helm/rensa -f validator/" + VALUES + ownValues();
        return inParts
                ? own + " -f " + folder.file(VALUES)
                : own + " --set-file genesis.document=" + GENESIS + " --set-string genesis.networkHash=" + hash;
    }

    /** In production, the chart asks for the volumes' sizes and the backups. */
    private String ownValues() {
        return forTests ? "" : " -f SIZES-AND-BACKUPS.yaml";
    }

    private String createParts(boolean inParts) {
        return inParts ? "kubectl create -f " + folder.file(PARTS) + " && " : "";
    }
}
