package dev.rensa.node.api;

import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the transactions that clients send. Invalid input causes a {@link ProblemException}. */
final class TransactionRequests {

    private static final int NETWORK_ID_DIGITS = 8;

    private TransactionRequests() {}

    /** Reads canonical bytes. */
    static Transaction ofBytes(byte[] bytes) {
        try {
            return Transaction.decode(bytes);
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }

    static ProblemException tooMany(int most) {
        return new ProblemException(
                RejectionReason.SIZE_LIMIT,
                "a batch has at most " + most + " transactions (rensa.api.max-batch): send it in parts");
    }

    /** Reads the JSON form. */
    static Transaction ofJson(@Nullable TransactionRequest request, String addressPrefix) {
        if (request == null) {
            throw RequestChecks.malformed("the body is empty: expected a transaction");
        }
        if (request.raw() != null) {
            return ofRaw(request, request.raw());
        }
        try {
            TransferBody body = TransferBody.of(
                            networkId(required("networkId", request.networkId())),
                            RequestChecks.account(required("sender", request.sender()), addressPrefix),
                            notNegative("nonce", required("nonce", request.nonce())),
                            RequestChecks.account(required("recipient", request.recipient()), addressPrefix),
                            amount(required("amount", request.amount())))
                    .withFee(fee(Objects.requireNonNullElse(request.fee(), 0L)))
                    .withValidUntil(notNegative("validUntil", Objects.requireNonNullElse(request.validUntil(), 0L)))
                    .withMemo(Objects.requireNonNullElse(request.memo(), ""));
            JointView joint = request.joint();
            if (joint == null) {
                return body.withSignature(signature(required("signature", request.signature())));
            }
            Transaction signed = JointRequests.sign(body, joint);
            if (request.signature() != null && !signature(request.signature()).equals(signed.signature())) {
                throw RequestChecks.malformed("`signature` must be the last one of `joint.signatures`, or be left out");
            }
            return signed;
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }

    private static Transaction ofRaw(TransactionRequest request, String raw) {
        boolean alone = Stream.of(
                        request.networkId(),
                        request.sender(),
                        request.nonce(),
                        request.recipient(),
                        request.amount(),
                        request.fee(),
                        request.validUntil(),
                        request.memo(),
                        request.signature(),
                        request.joint())
                .allMatch(Objects::isNull);
        if (!alone) {
            throw RequestChecks.malformed("`raw` contains the whole transaction: no other field is allowed with it");
        }
        try {
            return ofBytes(HexFormat.of().parseHex(raw));
        } catch (IllegalArgumentException e) {
            throw RequestChecks.malformed("`raw` must be the canonical bytes in hexadecimal digits");
        }
    }

    static <T> T required(String name, @Nullable T value) {
        if (value == null) {
            throw RequestChecks.malformed("the field `" + name + "` is missing");
        }
        return value;
    }

    private static long notNegative(String name, long value) {
        if (value < 0) {
            throw ProblemException.malformed("`" + name + "` must not be negative, got " + value);
        }
        return value;
    }

    private static int networkId(String text) {
        try {
            if (text.length() == NETWORK_ID_DIGITS) {
                return HexFormat.fromHexDigits(text);
            }
        } catch (IllegalArgumentException e) {
            // Answered below, like a wrong length.
        }
        throw RequestChecks.malformed("`networkId` must be eight hexadecimal digits, as GET /status shows them");
    }

    private static Amount amount(long mon) {
        if (mon < 1) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 mon, not " + mon);
        }
        return Amount.ofMon(mon);
    }

    private static Amount fee(long mon) {
        if (mon < 0) {
            throw new ProblemException(RejectionReason.AMOUNT_OUT_OF_RANGE, "the fee must not be negative, got " + mon);
        }
        return Amount.ofMon(mon);
    }

    static Signature signature(String text) {
        try {
            return Signature.fromHex(text);
        } catch (IllegalArgumentException e) {
            throw RequestChecks.malformed("`signature` must be 128 hexadecimal digits");
        }
    }
}
