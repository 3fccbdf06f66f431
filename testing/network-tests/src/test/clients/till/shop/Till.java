package shop;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.event.EventSubscription;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.Payment;
import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Uses each part of the library that depends on the JDK, and prints what it saw. It takes the wallet's URL. */
public final class Till {

    private static final Duration BOUND = Duration.ofMinutes(1);

    public static void main(String[] arguments) throws InterruptedException {
        System.out.println("Java " + Runtime.version().feature());
        Rensa rensa = Rensa.at(arguments[0]);
        RensaWallet card = rensa.wallets().create(NewWallet.labelled("card"));
        // It stays open on purpose: closing the client must end it.
        EventSubscription events = rensa.events(EventSelection.receivedFinal().wallet(card.id()));
        Payment paid = rensa.faucet(Coins.of(2), card.address()).sendAndWait();
        System.out.println(events.next(BOUND).orElseThrow().type());
        String receipt = rensa.payments().receipt(paid.id());
        System.out.println("proven "
                + ReceiptVerifier.of(rensa.genesis()).verify(receipt).coins().mon());
        rensa.close();

        Instant end = Instant.now().plus(BOUND);
        while (!clientThreads().isEmpty() && Instant.now().isBefore(end)) {
            System.gc();
            Thread.sleep(100);
        }
        System.out.println("threads " + clientThreads());
        Reference.reachabilityFence(events);
    }

    private static List<String> clientThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("HttpClient") || name.startsWith("rensa"))
                .toList();
    }
}
