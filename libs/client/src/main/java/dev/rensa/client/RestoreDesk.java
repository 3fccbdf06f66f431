package dev.rensa.client;

import dev.rensa.client.http.HttpCall;
import dev.rensa.client.view.RestoreReview;

/** The steps after a restore or a rollback of the service's database. They need the administrator's key of its settings. */
public final class RestoreDesk {

    private final WalletCalls calls;

    RestoreDesk(WalletCalls calls) {
        this.calls = calls;
    }

    /** What was lost, and what is valid now. */
    public RestoreReview review() {
        return new RestoreReview(calls.http.json(HttpCall.get("restore", "review")));
    }

    /**
     * Confirms that the lost changes were repeated. All valid keys and cards can then spend again.
     *
     * @param checked the review that a person has checked. If the service has lost data again since, the call is refused
     *     with the code {@code changed-meanwhile}
     */
    public RestoreReview confirm(RestoreReview checked) {
        long until = checked.json().findNumber("lostUntilMillis").orElse(0);
        return new RestoreReview(calls.http.json(HttpCall.of("POST", "restore", "confirm")
                .query("lostUntilMillis", until)
                .repeatable()));
    }

    /**
     * Searches the ledger again for lost wallets without a reference, such as one that was first paid after the restore.
     *
     * @param days the wallets were created within this many days
     */
    public RestoreReview search(int days) {
        return new RestoreReview(calls.http.json(
                HttpCall.of("POST", "restore", "search").query("days", days).repeatable()));
    }
}
