package dev.rensa.wallet.shop.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.common.PublicUrl;
import dev.rensa.wallet.api.common.QrCode;
import dev.rensa.wallet.shop.card.Card;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.card.Cards;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for cards. */
public final class CardViews {

    private CardViews() {}

    /** A card without its secrets. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CardView(
            String id,
            String walletId,
            long createdAtMillis,
            @Nullable Long revokedAtMillis) {

        static CardView of(Card card) {
            return new CardView(card.id(), card.wallet().value(), card.createdAtMillis(), card.revokedAtMillis());
        }
    }

    /** Up to 100 cards, the valid ones first. */
    public record CardList(List<CardView> cards) {}

    /** A new card. Its code and its link are shown only once. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record IssuedCard(
            String id,
            String walletId,
            long createdAtMillis,
            String code,
            String link,
            String qr,
            int revoked,
            @Nullable String publicLink) {

        static IssuedCard of(Cards.Issued issued, PublicUrl publicUrl) {
            Card card = issued.card();
            CardCode code = issued.secret().code();
            return new IssuedCard(
                    card.id(),
                    card.wallet().value(),
                    card.createdAtMillis(),
                    code.grouped(),
                    issued.secret().link(),
                    QrCode.svg(code.compact()),
                    issued.revoked(),
                    publicUrl.of(issued.secret().link()));
        }

        @Override
        public String toString() {
            return "IssuedCard[" + id + "]";
        }
    }

    /** What a card has of one asset, without expired lots. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CardBalance(
            String asset,
            String symbol,
            String name,
            int decimals,
            long amount,
            String quantity,
            boolean frozen,
            @Nullable NextExpiry expiresNext,
            SaleViews.@Nullable Figure owed) {}

    /** The lot that expires first. */
    public record NextExpiry(String lastDay, long amount, String quantity) {}

    /** All that a till learns of a card. */
    public record CardBalances(List<CardBalance> balances) {}

    /** What the card's page shows. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CardPage(
            String code,
            String qr,
            String label,
            List<CardBalance> balances,
            List<CardSale> sales,
            @Nullable List<CardEntry> entries) {

        @Override
        public String toString() {
            return "CardPage[hidden]";
        }
    }

    /** A change of a card's points as its customer sees it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CardEntry(
            String id,
            long atMillis,
            String kind,
            String shownAs,
            @Nullable String shopName,
            String symbol,
            String quantity,
            String heldQuantity,
            boolean open) {}

    /** A sale as its customer sees it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CardSale(
            String order,
            @Nullable String shopName,
            String symbol,
            long atMillis,
            SaleViews.Figure spent,
            SaleViews.Figure earned,
            SaleViews.Figure refunded,
            SaleViews.Figure takenBack) {}
}
