package dev.rensa.cli.local;

import java.util.Locale;

/** The facts that {@link OutsideLinks} can hold. */
public enum LinkEntry {
    /** The hash of the network that this folder has joined, or has founded with others. */
    NETWORK,
    /** Present if the folder has had a list of members. */
    CLOSED,
    /** The name of node-1. A node with a name has its key in {@link NetworkHome#ownKeyFile}. */
    NAME,
    /** The peer group that other machines know, and that therefore never changes. An empty text means none. */
    GROUP,
    /** The addresses of the inviters, with commas between them. */
    PEERS,
    /** The host at which other nodes reach node-1. */
    LISTEN,
    /** The port there, if the user or a member line has named it. A router may forward it to another one. */
    LISTEN_PORT,
    /** The host of {@link #LISTEN}, if the user has given it with {@code --all-addresses}. */
    LISTEN_EVERYWHERE,
    /** The host at which tablets reach the wallet and the explorer. */
    SERVE,
    /** The host of {@link #SERVE}, if the user has given it with {@code --all-addresses}. */
    SERVE_EVERYWHERE,
    CERTIFICATE,
    CERTIFICATE_KEY;

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
