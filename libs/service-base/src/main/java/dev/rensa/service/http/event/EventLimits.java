package dev.rensa.service.http.event;

/**
 * The limits of an event stream.
 *
 * @param maxClients maximum number of open streams
 * @param bufferEvents maximum number of events kept for clients that lag or reconnect
 * @param bufferBytes maximum number of JSON characters kept
 * @param resumeMillis how long events of a type are kept after its last subscriber left
 * @param keepAliveMillis after this time an idle stream gets a heartbeat, and a client that reads nothing is disconnected
 */
public record EventLimits(
        int maxClients, int bufferEvents, long bufferBytes, long resumeMillis, long keepAliveMillis) {}
