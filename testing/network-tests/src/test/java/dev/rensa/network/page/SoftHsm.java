package dev.rensa.network.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.client.joint.Signer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A token of SoftHSM with one key, in a folder of its own. */
final class SoftHsm {

    private static final String MODULE = "/usr/lib/softhsm/libsofthsm2.so";
    private static final String TOOL = "/usr/bin/pkcs11-tool";

    private final Path folder;

    SoftHsm(Path folder) throws IOException, InterruptedException {
        assumeTrue(
                Files.exists(Path.of(MODULE)) && Files.exists(Path.of(TOOL)),
                "this test needs SoftHSM: apt install softhsm2 opensc");
        this.folder = folder;
        Path tokens = Files.createDirectories(folder.resolve("tokens"));
        Files.writeString(folder.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n");
        run("softhsm2-util --init-token --free --label safe --pin 1234 --so-pin 5678");
        tool("--keypairgen --key-type EC:secp256k1 --usage-sign");
        tool("--read-object --type pubkey --output-file key.der");
    }

    Signer signer(String name) throws IOException {
        return Signer.of(name, Files.readAllBytes(folder.resolve("key.der")));
    }

    /** Signs the 32 bytes of a file, and returns the signature's file. */
    Path sign(Path digest) throws IOException, InterruptedException {
        Files.write(folder.resolve("digest.bin"), Files.readAllBytes(digest));
        tool("--sign --mechanism ECDSA --input-file digest.bin --output-file digest.sig");
        return folder.resolve("digest.sig");
    }

    private void tool(String arguments) throws IOException, InterruptedException {
        run(TOOL + " --module " + MODULE + " --token-label safe --login --pin 1234 --id 01 " + arguments);
    }

    private void run(String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .put("SOFTHSM2_CONF", folder.resolve("softhsm2.conf").toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
