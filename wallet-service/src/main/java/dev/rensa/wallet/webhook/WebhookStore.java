package dev.rensa.wallet.webhook;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Stores webhooks and deliveries. Safe for use by several threads and several replicas. Every method throws
 * {@link dev.rensa.service.database.DatabaseException} when the storage fails.
 */
public interface WebhookStore {

    /** Writes a new one; false if there are {@link Webhook#MAX_WEBHOOKS}. */
    boolean add(Webhook webhook, String sealedSecret);

    /** Changes the URL. The waiting deliveries become due, and get all their attempts again. */
    void changeUrl(String id, URI url, long nowMillis);

    /** The same for the secret. */
    void changeSecret(String id, String sealedSecret, long nowMillis);

    /** Removes one with its deliveries; false if there is none of this id. */
    boolean remove(String id);

    /** All, oldest first. */
    List<Webhook> list();

    Optional<Webhook> find(String id);

    Optional<String> sealedSecret(String id);

    /** Whether a webhook still exists with this URL and this secret. */
    boolean hasTarget(String id, URI url, String sealedSecret);

    /**
     * Atomically creates deliveries and advances the webhook's position. Does nothing if another replica advanced it
     * meanwhile.
     */
    void plan(Webhook webhook, List<Long> sequences, long position, long nowMillis);

    /** Returns the number of waiting deliveries. */
    int waiting(String webhook);

    /**
     * Returns due deliveries in order, and reserves the webhook until the given time or {@link #settle}. Returns
     * nothing, and reserves nothing, if it is already reserved or nothing is due.
     */
    List<Delivery> claim(String webhook, long nowMillis, long untilMillis, int limit);

    /**
     * Atomically records the attempts and ends the reservation. If the reservation has expired, it only deletes the
     * successful deliveries.
     *
     * @param untilMillis the end of the reservation, which also identifies it
     * @param taken successful deliveries, to be deleted
     * @param others the current state of the other deliveries, attempted or not
     * @param last the last attempt
     */
    void settle(
            String webhook,
            long untilMillis,
            List<Delivery> taken,
            List<Delivery> others,
            Optional<Webhook.Attempt> last);

    /**
     * A page in the order of their numbers.
     *
     * @param after only above this number
     * @param limit 1 to 1,000
     */
    List<Delivery> list(String webhook, String state, long after, int limit);

    /** Schedules failed deliveries for retry and returns their number. */
    int revive(String webhook, long nowMillis);
}
