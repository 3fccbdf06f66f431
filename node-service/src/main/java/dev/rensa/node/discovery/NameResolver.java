package dev.rensa.node.discovery;

import dev.rensa.node.peer.HostResolver;
import dev.rensa.node.peer.message.PeerAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Resolves DNS names without caching. A name without an answer gives an empty list or a failed stage. */
public interface NameResolver extends HostResolver {

    /** Targets and ports of a name's SRV records, in order of priority. */
    CompletionStage<List<PeerAddress>> services(String name);
}
