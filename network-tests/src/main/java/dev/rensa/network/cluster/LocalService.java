package dev.rensa.network.cluster;

/** A node, wallet or explorer that keeps its ports and its data through restarts. */
public interface LocalService {

    /** Starts the process without waiting for it. */
    ServiceProcess start(Packaging packaging);

    /** Waits until the readiness probe answers 200. */
    void awaitReady();
}
