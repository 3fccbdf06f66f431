package dev.rensa.node.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.rensa.protocol.api.BatchView.RejectedView;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.service.http.JsonProblems;
import dev.rensa.service.http.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A parsed batch.
 *
 * @param transactions those that could be read
 * @param indices position of each of these in the batch
 * @param rejections those that could not
 */
record SubmittedBatch(List<Transaction> transactions, List<Integer> indices, List<RejectedView> rejections) {

    /** Reads one transaction per line; empty lines are skipped and not counted. */
    static SubmittedBatch ofLines(byte[] lines, int most, String addressPrefix, ObjectMapper json) {
        ObjectReader reader = json.readerFor(TransactionRequest.class);
        SubmittedBatch batch = new SubmittedBatch(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int index = 0;
        for (int start = 0; start < lines.length; ) {
            int end = endOfLine(lines, start);
            if (!isBlank(lines, start, end)) {
                if (index == most) {
                    throw TransactionRequests.tooMany(most);
                }
                batch.readLine(reader, lines, start, end, index++, addressPrefix);
            }
            start = end + 1;
        }
        return batch;
    }

    /**
     * Reads packed transactions. A transaction with an invalid field is rejected individually. If its length cannot be
     * determined, the rest of the batch is rejected too.
     */
    static SubmittedBatch ofPacked(byte[] packed, int most) {
        SubmittedBatch batch = new SubmittedBatch(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        ByteReader reader = new ByteReader(packed);
        for (int index = 0; reader.remaining() > 0; index++) {
            if (index == most) {
                throw TransactionRequests.tooMany(most);
            }
            int start = reader.position();
            try {
                batch.transactions.add(Transaction.read(reader));
                batch.indices.add(index);
            } catch (MalformedException e) {
                OptionalInt size = Transaction.sizeAt(packed, start);
                if (size.isEmpty()) {
                    batch.reject(
                            index,
                            new Rejection(
                                    e.rejection().reason(),
                                    e.rejection().detail()
                                            + ". The start of the next transaction is unknown, so the rest of the batch was not read",
                                    e.rejection().operation(),
                                    e.rejection().cause()));
                    break;
                }
                batch.reject(index, e.rejection());
                reader = new ByteReader(packed);
                reader.skip(start + size.getAsInt());
            }
        }
        return batch;
    }

    private void readLine(ObjectReader reader, byte[] lines, int start, int end, int index, String addressPrefix) {
        try {
            @Nullable TransactionRequest request = reader.readValue(lines, start, end - start);
            transactions.add(TransactionRequests.ofJson(request, addressPrefix));
            indices.add(index);
        } catch (ProblemException e) {
            reject(index, e.rejection());
        } catch (JsonProcessingException e) {
            reject(index, JsonProblems.of(e).rejection());
        } catch (IOException e) {
            throw new IllegalStateException("could not read from a byte array", e);
        }
    }

    private void reject(int index, Rejection rejection) {
        rejections.add(RejectedView.of(index, null, rejection));
    }

    private static int endOfLine(byte[] lines, int start) {
        int end = start;
        while (end < lines.length && lines[end] != '\n') {
            end++;
        }
        return end;
    }

    private static boolean isBlank(byte[] lines, int start, int end) {
        for (int i = start; i < end; i++) {
            if (lines[i] > ' ') {
                return false;
            }
        }
        return true;
    }
}
