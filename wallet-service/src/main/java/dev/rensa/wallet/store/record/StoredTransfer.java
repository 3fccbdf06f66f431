package dev.rensa.wallet.store.record;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import java.util.List;

/** A transfer with all its steps, the oldest first. */
public record StoredTransfer(Transfer transfer, List<TransferEvent> history) {}
