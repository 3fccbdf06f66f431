package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** New keys for one installation of the chart: those of its validators and of its wallet. */
final class InstallationSecrets {

    private final SecureRandom random;
    private final List<PrivateKey> keys;

    InstallationSecrets(int validators, SecureRandom random) {
        this.random = random;
        this.keys = Stream.generate(this::newKey).limit(validators).toList();
    }

    List<PublicKey> validators() {
        return keys.stream().map(PrivateKey::publicKey).toList();
    }

    /** Two Kubernetes Secrets whose names begin with this one. */
    String manifests(String name) {
        return """
            # Keep this file secret. A quorum of the validators' keys controls the ledger.
            apiVersion: v1
            kind: Secret
            metadata:
              name: %s-wallet
            type: Opaque
            stringData:
              admin-key: "%s"
              master-secret: "%s"
            ---
            apiVersion: v1
            kind: Secret
            metadata:
              name: %s-validators
            type: Opaque
            stringData:
              # One admin key for all nodes, as a lab needs it. It is used only if node.admin.existingSecret names this Secret.
              admin-key: "%s"
              # For backup.hold. It permits only the call with which the backup tells the nodes where it ends.
              hold-key: "%s"
            """.formatted(name, randomHex(), randomHex(), name, randomHex(), randomHex()) + podEntries(0);
    }

    /** The entries of the validators' Secret that give these keys to the pods from one number on. */
    String podEntries(int firstPod) {
        StringBuilder yaml = new StringBuilder();
        for (int i = 0; i < keys.size(); i++) {
            byte[] secret = keys.get(i).toBytes();
            yaml.append("  node-%s.key: \"%s\"\n"
                    .formatted(firstPod + i, HexFormat.of().formatHex(secret)));
            yaml.append("  node-%s.admin-key: \"%s\"\n".formatted(firstPod + i, randomHex()));
            Arrays.fill(secret, (byte) 0);
        }
        return yaml.toString();
    }

    /** The values of the chart that use these Secrets. They end within the section {@code wallet}. */
    String values(String name) {
        return """
            # More replicas than validators are followers.
            node:
              replicas: %s
              validators:
                existingSecret: %s-validators
                ownAdminKeys: true
            wallet:
              admin:
                existingSecret: %s-wallet
              masterSecret:
                existingSecret: %s-wallet
            """.formatted(keys.size(), name, name, name);
    }

    private PrivateKey newKey() {
        byte[] secret = new byte[PrivateKey.LENGTH];
        random.nextBytes(secret);
        PrivateKey key = PrivateKey.of(secret);
        Arrays.fill(secret, (byte) 0);
        return key;
    }

    private String randomHex() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
