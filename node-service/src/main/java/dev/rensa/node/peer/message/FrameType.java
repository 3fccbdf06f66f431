package dev.rensa.node.peer.message;

import static dev.rensa.node.peer.message.Exchange.NOTICE;
import static dev.rensa.node.peer.message.Exchange.answerTo;
import static dev.rensa.node.peer.message.Exchange.notice;
import static dev.rensa.node.peer.message.Exchange.request;
import static dev.rensa.node.peer.message.Exchange.requestInOrder;
import static dev.rensa.node.peer.message.MessageLimits.BODIES_FILL_BYTES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_ADDRESSES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_BODIES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_CHUNK_BYTES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_CONSENSUS_BYTES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_FRAME_BYTES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_HEADERS;
import static dev.rensa.node.peer.message.MessageLimits.MAX_LOCATOR;
import static dev.rensa.node.peer.message.MessageLimits.MAX_PREFILLED_BYTES;
import static dev.rensa.node.peer.message.MessageLimits.MAX_TRANSACTIONS;
import static dev.rensa.node.peer.message.MessageSizeLimit.bytes;
import static dev.rensa.node.peer.message.MessageSizeLimit.list;
import static dev.rensa.node.peer.message.MessageSizeLimit.listBytes;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The types of messages: one row for each, which holds all that the transport knows of it. A new message is a record in
 * {@link Message}, a codec for its body and a row here.
 *
 * <p>The number is the first byte of a payload. Numbers are never reused. Metrics are named after the constants.
 */
@SuppressWarnings("ImmutableEnumChecker") // Its functions are stateless.
public enum FrameType {
    HELLO(1, Hello.MAX_BYTES),
    PROOF(2, Signature.LENGTH),
    WELCOME(3, 0),

    PING(16, LinkMessages.PING, bytes(Long.BYTES), NOTICE),
    PONG(17, LinkMessages.PONG, bytes(Long.BYTES), NOTICE),
    GOODBYE(18, LinkMessages.GOODBYE, bytes(Byte.BYTES), NOTICE),
    PEERS(19, LinkMessages.PEERS, list(MAX_ADDRESSES, AddressCodec.MAX_BYTES), NOTICE),

    ANNOUNCE_TRANSACTIONS(32, TransactionMessages.ANNOUNCEMENT, list(MAX_TRANSACTIONS, ShortIds.BYTES), NOTICE),
    GET_TRANSACTIONS(33, TransactionMessages.REQUEST, list(MAX_TRANSACTIONS, ShortIds.BYTES), request(WorkCost.USUAL)),
    /** Larger transactions fit too, because senders close a message at half of this limit. */
    TRANSACTIONS(
            34,
            TransactionMessages.ANSWER,
            list(MAX_TRANSACTIONS, CoinTransaction.MAX_BYTES),
            answerTo(GET_TRANSACTIONS)),
    TRANSACTIONS_GONE(35, TransactionMessages.GONE, list(MAX_TRANSACTIONS, ShortIds.BYTES), NOTICE),
    WANT_RELAY(36, TransactionMessages.WANT_RELAY, bytes(Byte.BYTES), NOTICE),
    PUSHED_TRANSACTIONS(37, TransactionMessages.PUSH, bytes(Integer.BYTES + MessageLimits.MAX_PUSHED_BYTES), NOTICE),
    /** A signature may be checked for every 100 bytes. */
    SHARED_PROPOSAL(38, TransactionMessages.PROPOSAL, bytes(JointProposal.MAX_BYTES), notice(new WorkCost(8, 32))),

    ANNOUNCE_TIP(48, ChainMessages.TIP, bytes(BlockHeader.BYTES + Work.LENGTH), NOTICE),
    /** Up to 2,000 headers are read from disk. */
    GET_HEADERS(
            49, ChainMessages.HEADERS_REQUEST, list(MAX_LOCATOR, Bytes32.LENGTH), requestInOrder(WorkCost.flat(20))),
    HEADERS(50, ChainMessages.HEADERS, list(MAX_HEADERS, BlockHeader.BYTES), answerTo(GET_HEADERS)),
    /** A body is read from disk for each hash of 32 bytes. */
    GET_BODIES(
            51, ChainMessages.BODIES_REQUEST, list(MAX_BODIES, Bytes32.LENGTH), requestInOrder(new WorkCost(4, 256))),
    /** The limit adds the body count and the data before the last body to the size of the transactions. */
    BODIES(
            52,
            ChainMessages.BODIES,
            new MessageSizeLimit(
                    MAX_FRAME_BYTES - FrameType.TYPE_BYTES,
                    maxBlockBytes -> BODIES_FILL_BYTES + maxBlockBytes + 1_024 - FrameType.TYPE_BYTES),
            answerTo(GET_BODIES)),
    COMPACT_BLOCK(
            53,
            CompactBlockMessages.BLOCK,
            ofTransactions(CompactBlockMessages.EMPTY_BYTES + MAX_PREFILLED_BYTES, ShortIds.BYTES),
            NOTICE),
    /** A whole block may be read from disk and decoded, however few of its transactions are asked for. */
    GET_BLOCK_TRANSACTIONS(
            54,
            CompactBlockMessages.REQUEST,
            ofTransactions(Bytes32.LENGTH + Integer.BYTES, Integer.BYTES),
            request(WorkCost.byLength(64))),
    BLOCK_TRANSACTIONS(
            55,
            CompactBlockMessages.ANSWER,
            new MessageSizeLimit(
                    Bytes32.LENGTH + Integer.BYTES + Block.MAX_TRANSACTION_BYTES,
                    maxBlockBytes -> Bytes32.LENGTH + Integer.BYTES + maxBlockBytes),
            answerTo(GET_BLOCK_TRANSACTIONS)),

    /** Sends 2 MiB from memory. */
    GET_STATE_ROOTS(64, StateMessages.ROOTS_REQUEST, bytes(Bytes32.LENGTH), requestInOrder(WorkCost.flat(32))),
    STATE_ROOTS(
            65,
            StateMessages.ROOTS,
            bytes(Bytes32.LENGTH + listBytes(BucketRoots.PAGES, StateMessages.MAX_PAGE_BYTES)),
            answerTo(GET_STATE_ROOTS)),
    /** 1,024 buckets, or a part of one, are looked up on disk, and 1 MiB of them is sent. */
    GET_STATE_CHUNK(
            66,
            StateMessages.CHUNK_REQUEST,
            bytes(Bytes32.LENGTH + StateMessages.RANGE_BYTES),
            requestInOrder(WorkCost.flat(64))),
    STATE_CHUNK(67, StateMessages.CHUNK, bytes(MAX_CHUNK_BYTES), answerTo(GET_STATE_CHUNK)),
    /** Up to 4,000 headers are read from disk. */
    GET_BASE(68, StateMessages.BASE_REQUEST, bytes(Long.BYTES), requestInOrder(WorkCost.flat(64))),
    BASE(
            69,
            StateMessages.BASE,
            bytes(Long.BYTES + Integer.BYTES + MessageLimits.MAX_BASE_PROOF_BYTES),
            answerTo(GET_BASE)),
    /** Up to 2,000 headers or 256 bodies are read from disk. */
    GET_PAST(70, StateMessages.PAST_REQUEST, bytes(Long.BYTES + 1), requestInOrder(WorkCost.flat(64))),
    /** A page of headers has less than 8 MiB, and a page of bodies ends with one that can be a largest block. */
    PAST(71, StateMessages.PAST, BODIES.limit, answerTo(GET_PAST)),
    /** Up to 4,000 headers are read from disk. */
    GET_INVITATION(72, JoinMessages.INVITATION_REQUEST, bytes(Long.BYTES), requestInOrder(WorkCost.flat(64))),
    INVITATION(73, JoinMessages.INVITATION, bytes(MessageLimits.MAX_INVITATION_BYTES), answerTo(GET_INVITATION)),
    /** Up to 1 MiB is encoded from memory. */
    GET_GENESIS_PAGE(74, JoinMessages.PAGE_REQUEST, bytes(Short.BYTES), requestInOrder(WorkCost.flat(64))),
    GENESIS_PAGE(
            75,
            JoinMessages.PAGE,
            bytes(Integer.BYTES + MessageLimits.MAX_GENESIS_PAGE_BYTES),
            answerTo(GET_GENESIS_PAGE)),

    /** A signature is checked for every vote of 169 bytes. */
    CONSENSUS(80, LinkMessages.CONSENSUS, bytes(MAX_CONSENSUS_BYTES), notice(new WorkCost(1, 128)));

    /** Bytes of the type itself, which the length of a frame includes. */
    public static final int TYPE_BYTES = 1;

    private static final Map<Integer, FrameType> BY_NUMBER =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(FrameType::number, Function.identity()));

    private static final Map<Class<? extends Message>, FrameType> BY_MESSAGE = Arrays.stream(values())
            .filter(type -> !type.isHandshake())
            .collect(Collectors.toUnmodifiableMap(type -> type.codec().message(), Function.identity()));

    private static final Map<FrameType, FrameType> ANSWERS = Arrays.stream(values())
            .filter(FrameType::isAnswer)
            .collect(Collectors.toUnmodifiableMap(
                    type -> Objects.requireNonNull(type.exchange.request()), Function.identity()));

    private final int number;
    private final @Nullable BodyCodec<?> codec;
    private final MessageSizeLimit limit;
    private final Exchange exchange;

    /** A part of the handshake, which {@code Handshake} reads. */
    FrameType(int number, int maximumBodyBytes) {
        this(number, null, bytes(maximumBodyBytes), NOTICE);
    }

    FrameType(int number, @Nullable BodyCodec<?> codec, MessageSizeLimit limit, Exchange exchange) {
        this.number = number;
        this.codec = codec;
        this.limit = limit;
        this.exchange = exchange;
    }

    /** The type of a message. */
    public static FrameType of(Message message) {
        return Objects.requireNonNull(BY_MESSAGE.get(message.getClass()));
    }

    /**
     * The type with this number.
     *
     * @throws MalformedException if there is none
     */
    public static FrameType ofNumber(int number) {
        FrameType type = BY_NUMBER.get(number);
        if (type == null) {
            throw new MalformedException(RejectionReason.UNKNOWN_VERSION, "message type " + number + " is unknown");
        }
        return type;
    }

    public int number() {
        return number;
    }

    /**
     * Writes and reads the body.
     *
     * @throws MalformedException if the type belongs to the handshake
     */
    BodyCodec<?> codec() {
        if (codec == null) {
            throw new MalformedException(
                    RejectionReason.UNEXPECTED_MESSAGE, this + " is not allowed after the handshake");
        }
        return codec;
    }

    /** The cost of processing it. */
    public WorkCost cost() {
        return exchange.cost();
    }

    /** Longest payload of this type, its first byte included. */
    public int maximumBytes() {
        return TYPE_BYTES + limit.maximum();
    }

    /**
     * Longest payload of this type on a network whose blocks have at most so many bytes of transactions.
     *
     * @param maxBlockBytes maximum number of bytes of transactions a block
     */
    public int maximumBytes(int maxBlockBytes) {
        return TYPE_BYTES + limit.onNetwork(maxBlockBytes);
    }

    /** Whether it belongs to the handshake and to nothing else. */
    boolean isHandshake() {
        return codec == null;
    }

    /** Whether this type is a request. */
    public boolean isRequest() {
        return exchange.kind() == Exchange.Kind.REQUEST || isRequestInOrder();
    }

    /** Whether this type is a request that is answered in order, so that no response may be missing. */
    boolean isRequestInOrder() {
        return exchange.kind() == Exchange.Kind.REQUEST_IN_ORDER;
    }

    /** Whether it is allowed only as a response to a request. */
    public boolean isAnswer() {
        return exchange.kind() == Exchange.Kind.ANSWER;
    }

    /** The response type; null if this is not a request. */
    public @Nullable FrameType answer() {
        return ANSWERS.get(this);
    }

    /**
     * Checks a declared length against this type's limit.
     *
     * @throws MalformedException if it exceeds the limit
     */
    void requireLength(int length) {
        if (length > maximumBytes()) {
            throw new MalformedException(
                    RejectionReason.SIZE_LIMIT,
                    "a frame of type " + this + " declares " + length + " bytes; its limit is " + maximumBytes());
        }
    }

    /**
     * The sender's side of the same limit.
     *
     * @throws IllegalArgumentException if a message was filled beyond it
     */
    void requireSendable(int length) {
        if (length > maximumBytes()) {
            throw new IllegalArgumentException(
                    "a message of type " + this + " takes " + length + " bytes; its limit is " + maximumBytes());
        }
    }

    /** A fixed size plus a size for each transaction that a block may have. */
    private static MessageSizeLimit ofTransactions(int bytes, int bytesPerTransaction) {
        return new MessageSizeLimit(
                bytes + Block.MAX_TRANSACTIONS * bytesPerTransaction,
                maxBlockBytes -> bytes + maxBlockBytes / Transaction.SMALLEST_BYTES * bytesPerTransaction);
    }
}
