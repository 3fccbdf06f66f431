package dev.rensa.wallet.api.asset;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.Validity;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the operations of one request. It checks their form; the writer checks them against the ledger. */
public final class OperationReader {

    private static final Pattern QUANTITY = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,30})?");

    /** The wallet clears lots by itself, and holds have routes of their own. */
    private static final Set<OperationKind> NOT_IN_LISTS =
            Set.of(OperationKind.CLEAR, OperationKind.HOLD, OperationKind.TAKE, OperationKind.RELEASE);

    private final PublicKey sender;
    private final String prefix;

    private final Ledger ledger;
    private final Map<String, AssetDefinition> byName = new HashMap<>();
    private final Map<AssetId, Validity> validities = new HashMap<>();

    /** What the fields of a request refer to. Each method throws a {@link ProblemException} if it does not exist. */
    public record Ledger(
            Consumer<OperationKind> requireKind,
            Function<String, AssetDefinition> asset,
            BiFunction<AssetDefinition, TransactionId, Redemption> sale) {}

    public OperationReader(PublicKey sender, String prefix, Ledger ledger) {
        this.sender = sender;
        this.prefix = prefix;
        this.ledger = ledger;
    }

    /** A problem names the operation that has it. */
    public List<AssetOperation> read(@Nullable List<AssetBodies.@Nullable NewOperation> bodies, String memo) {
        if (bodies == null || bodies.isEmpty() || bodies.size() > AssetBody.MAX_OPERATIONS) {
            throw ProblemException.malformed(
                    "the field `operations` must have 1 to " + AssetBody.MAX_OPERATIONS + " operations");
        }
        List<AssetOperation> operations = new ArrayList<>();
        for (AssetBodies.NewOperation body : bodies) {
            int index = operations.size();
            OperationKind kind = Optional.ofNullable(body)
                    .map(AssetBodies.NewOperation::kind)
                    .flatMap(OperationKind::ofCode)
                    .filter(known -> !NOT_IN_LISTS.contains(known))
                    .orElseThrow(
                            () -> in(
                                    index,
                                    "",
                                    ProblemException.malformed(
                                            "the field `kind` must be one of define, issue, "
                                                    + "transfer, redeem, admit, freeze, unfreeze, reclaim, hand-over, certify, refund, revoke and appoint")));
            try {
                operations.add(read(kind, Objects.requireNonNull(body), memo));
            } catch (ProblemException e) {
                throw in(index, " (" + kind.code() + ")", e);
            } catch (MalformedException e) {
                throw in(index, " (" + kind.code() + ")", new ProblemException(e.rejection()));
            }
        }
        return operations;
    }

    private static ProblemException in(int index, String kind, ProblemException cause) {
        Problem problem = cause.problem();
        return new ProblemException(
                Problem.of(problem.status(), problem.code(), "operation " + index + kind + ": " + problem.detail())
                        .inOperation(index, problem.detail()));
    }

    /** The definitions of the assets that were named or defined. */
    public Map<AssetId, AssetDefinition> definitions() {
        return byName.values().stream().distinct().collect(Collectors.toMap(AssetDefinition::id, Function.identity()));
    }

    /** The default validity of the assets that were defined. */
    public Map<AssetId, Validity> validities() {
        return validities;
    }

    private AssetOperation read(OperationKind kind, AssetBodies.NewOperation body, String defaultMemo) {
        ledger.requireKind().accept(kind);
        requireOnly(fieldsOf(kind), body);
        String memo = body.memo() == null ? defaultMemo : RequestReader.memo(body.memo());
        if (kind == OperationKind.DEFINE) {
            return new Define(define(required(body.definition(), "definition"), body.validity()), memo);
        }
        AssetDefinition definition = byName.computeIfAbsent(required(body.asset(), "asset"), ledger.asset());
        AssetId asset = definition.id();
        LongSupplier units = () -> units(body.amount(), body.quantity(), definition);
        Supplier<PublicKey> recipient = () -> RequestReader.address(body.recipient(), "recipient", prefix);
        Supplier<PublicKey> holder = () -> RequestReader.address(body.holder(), "holder", prefix);

        return switch (kind) {
            case ISSUE -> new Issue(asset, recipient.get(), lastDay(body.lastDay()), units.getAsLong(), memo);
            case TRANSFER -> new Send(asset, recipient.get(), Placeholders.NO_LOT, units.getAsLong(), memo);
            case REDEEM -> new Redeem(asset, recipient.get(), Placeholders.NO_LOT, units.getAsLong(), memo);
            case RECLAIM ->
                new Reclaim(
                        asset,
                        holder.get(),
                        recipient.get(),
                        Placeholders.NO_LOT,
                        hasAmount(body) ? units.getAsLong() : Placeholders.EVERYTHING,
                        memo);
            case ADMIT, FREEZE, UNFREEZE -> new SetStanding(kind, asset, holder.get(), memo);
            case HAND_OVER -> new HandOver(asset, recipient.get(), memo);
            case CERTIFY -> new Certify(asset, day(required(body.day(), "day"), "day"), Placeholders.NO_TOTALS, memo);
            case REFUND -> refund(body, definition, memo);
            case REVOKE ->
                new Revoke(
                        asset,
                        holder.get(),
                        sale(body.sale()),
                        lastDay(required(body.lastDay(), "lastDay")),
                        units.getAsLong(),
                        memo);
            case APPOINT -> new Appoint(asset, guardian(recipient.get()), memo);
            case DEFINE, CLEAR, HOLD, TAKE, RELEASE ->
                throw new IllegalArgumentException(kind + " names no asset here");
        };
    }

    private Refund refund(AssetBodies.NewOperation body, AssetDefinition asset, String memo) {
        Redemption sale = ledger.sale().apply(asset, sale(required(body.sale(), "sale")));
        PublicKey recipient =
                body.recipient() == null ? sale.payer() : RequestReader.address(body.recipient(), "recipient", prefix);
        long units = hasAmount(body) ? units(body.amount(), body.quantity(), asset) : sale.amount();
        return new Refund(asset.id(), recipient, sale.shop(), sale.id(), Placeholders.NO_LOT, units, memo);
    }

    private static boolean hasAmount(AssetBodies.NewOperation body) {
        if (RequestReader.isGiven(body.amount()) || RequestReader.isGiven(body.quantity())) {
            return true;
        }
        RequestReader.requireLeftOut(body.amount(), body.quantity());
        return false;
    }

    private PublicKey guardian(PublicKey named) {
        if (named.equals(sender)) {
            throw ProblemException.malformed(
                    "an account cannot guard itself: name one whose recovery words stay offline");
        }
        return named;
    }

    private static TransactionId sale(@Nullable String text) {
        if (text != null && !text.matches(TextFormats.HASH)) {
            throw ProblemException.malformed("the field `sale` must be the id of a transaction, 64 hexadecimal digits");
        }
        return text == null ? Refund.NO_SALE : TransactionId.fromHex(text);
    }

    private static Set<String> fieldsOf(OperationKind kind) {
        return switch (kind) {
            case DEFINE -> Set.of("definition", "validity");
            case ISSUE -> Set.of("asset", "recipient", "amount", "quantity", "lastDay");
            case TRANSFER, REDEEM -> Set.of("asset", "recipient", "amount", "quantity");
            case RECLAIM -> Set.of("asset", "holder", "recipient", "amount", "quantity");
            case ADMIT, FREEZE, UNFREEZE, CLEAR -> Set.of("asset", "holder");
            case HAND_OVER, APPOINT -> Set.of("asset", "recipient");
            case HOLD, TAKE, RELEASE -> Set.of();
            case CERTIFY -> Set.of("asset", "day");
            case REFUND -> Set.of("asset", "sale", "recipient", "amount", "quantity");
            case REVOKE -> Set.of("asset", "holder", "amount", "quantity", "lastDay", "sale");
        };
    }

    private static void requireOnly(Set<String> fields, AssetBodies.NewOperation body) {
        new TreeMap<>(Map.of(
                        "asset",
                        body.asset() != null,
                        "recipient",
                        body.recipient() != null,
                        "holder",
                        body.holder() != null,
                        "amount",
                        RequestReader.isGiven(body.amount()),
                        "quantity",
                        RequestReader.isGiven(body.quantity()),
                        "lastDay",
                        body.lastDay() != null,
                        "day",
                        body.day() != null,
                        "sale",
                        body.sale() != null,
                        "definition",
                        body.definition() != null,
                        "validity",
                        body.validity() != null))
                .forEach((field, isGiven) -> {
                    if (isGiven && !fields.contains(field)) {
                        throw ProblemException.malformed("this kind has no field `" + field + "`");
                    }
                });
    }

    /** Later operations of the request may name the new asset. */
    private AssetDefinition define(AssetBodies.NewDefinition body, AssetBodies.@Nullable NewValidity validity) {
        String symbol = required(body.symbol(), "symbol");
        if (body.cap() != null && body.cap() < 1) {
            throw new ProblemException(
                    RejectionReason.INVALID_DEFINITION, "the cap must be at least 1; leave it out for none");
        }
        Set<AssetFlag> flags = EnumSet.noneOf(AssetFlag.class);
        if (!Boolean.FALSE.equals(body.transferable())) {
            flags.add(AssetFlag.TRANSFERABLE);
        }
        if (Boolean.TRUE.equals(body.membersOnly())) {
            flags.add(AssetFlag.MEMBERS_ONLY);
        }
        if (Boolean.TRUE.equals(body.controllable())) {
            flags.add(AssetFlag.CONTROLLABLE);
        }
        AssetDefinition definition = new AssetDefinition(
                sender,
                symbol,
                Objects.requireNonNullElse(body.name(), symbol),
                Objects.requireNonNullElse(body.decimals(), 0),
                Objects.requireNonNullElse(body.utcOffsetMinutes(), 0),
                Objects.requireNonNullElse(body.cap(), 0L),
                flags);
        byName.putIfAbsent(symbol, definition);
        byName.put(definition.id().toHex(), definition);
        validities.put(definition.id(), validity == null ? Validity.FOREVER : validity.toValidity());
        return definition;
    }

    /** Exactly one of an integer of units and a decimal text, above zero. */
    public static long units(@Nullable JsonNode amount, @Nullable JsonNode quantity, AssetDefinition definition) {
        if (RequestReader.isGiven(amount) == RequestReader.isGiven(quantity)) {
            throw ProblemException.malformed(
                    "give either `amount` (an integer of the smallest unit) or `quantity` (a decimal text such as \"1.5\")");
        }
        long units = amount != null && !amount.isNull()
                ? wholeUnits(amount)
                : quantity(Objects.requireNonNull(quantity), definition);
        if (units <= 0) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least " + definition.format(1));
        }
        return units;
    }

    private static long wholeUnits(JsonNode amount) {
        if (amount.isFloatingPointNumber()) {
            throw new ProblemException(
                    RejectionReason.TOO_MANY_DECIMALS,
                    "`amount` counts the smallest unit and has no decimals: use `quantity`");
        }
        return RequestReader.integer(amount, "amount", Long.MIN_VALUE);
    }

    private static long quantity(JsonNode quantity, AssetDefinition definition) {
        String text = quantity.isTextual() ? quantity.textValue().strip() : "";
        if (!QUANTITY.matcher(text).matches()) {
            throw ProblemException.malformed("the field `quantity` must be a decimal text such as \"1.5\"");
        }
        try {
            return text.startsWith("-") ? 0 : definition.toUnits(new BigDecimal(text));
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }

    public static Day lastDay(@Nullable String text) {
        if (text == null) {
            return Placeholders.DEFAULT_LAST_DAY;
        }
        Day day = text.equals("never") ? Day.NEVER : day(text, "lastDay");
        if (day.equals(Placeholders.DEFAULT_LAST_DAY)) {
            throw new ProblemException(RejectionReason.LAST_DAY_PASSED, "the expiry date " + day + " has passed");
        }
        return day;
    }

    public static Day day(String text, String field) {
        try {
            return Day.of(LocalDate.parse(text));
        } catch (DateTimeException | MalformedException e) {
            throw ProblemException.malformed(
                    "the field `" + field + "` must be a date from 1970 on, such as 2027-03-31");
        }
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw ProblemException.malformed("the field `" + field + "` is missing");
        }
        return value;
    }
}
