package dev.rensa.protocol.api.hold;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.address.InvalidAddressException;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import java.time.DateTimeException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The terms of a hold.
 *
 * @param price absent unless the hold is the offer of an exchange
 * @param salt 16 hexadecimal digits
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HoldView(
        String id,
        String payer,
        String payee,
        LegView held,
        @Nullable LegView price,
        long deadlineMillis,
        String salt,
        String memo) {

    public static HoldView of(HoldTerms terms, String addressPrefix) {
        return new HoldView(
                terms.id().toHex(),
                new Address(addressPrefix, terms.payer()).toString(),
                new Address(addressPrefix, terms.payee()).toString(),
                LegView.of(terms.held()),
                terms.hasPrice() ? LegView.of(terms.price()) : null,
                terms.deadlineMillis(),
                HexFormat.of().toHexDigits(terms.salt()),
                terms.memo());
    }

    /** The terms, if they are complete and hash to the id. The view may come from a node that lies. */
    public Optional<HoldTerms> toTerms(String addressPrefix) {
        if (Stream.of(id, payer, payee, held, salt, memo).anyMatch(Objects::isNull)) {
            return Optional.empty();
        }
        try {
            HoldTerms terms = new HoldTerms(
                    Address.parse(payer, addressPrefix).key(),
                    Address.parse(payee, addressPrefix).key(),
                    held.toLeg(),
                    price == null ? Leg.NONE : price.toLeg(),
                    deadlineMillis,
                    HexFormat.fromHexDigitsToLong(salt),
                    memo);
            return Optional.of(terms).filter(it -> it.id().toHex().equals(id));
        } catch (MalformedException | InvalidAddressException | IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
