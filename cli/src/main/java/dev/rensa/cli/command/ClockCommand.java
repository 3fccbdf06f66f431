package dev.rensa.cli.command;

import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the ledger's time, and moves that of a test network. */
public final class ClockCommand {

    private static final Pattern STEP = Pattern.compile("\\+([0-9]{1,6}) ?(minute|hour|day|week|month|year)s?");
    private static final HttpCall STATUS = HttpCall.get("status");

    /** The lab's limit. */
    private static final int END_YEAR = 2100;

    private ClockCommand() {}

    @Command(
            name = "clock",
            description = {
                "Show the ledger's time, or move that of a test network forward.",
                "A move needs the lab, and cannot be undone."
            },
            footer = {"clock", "clock +1day", "clock +7months", "clock 2027-04-01"})
    static void clock(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "WHEN",
                            description = "a step in minutes, hours, days, weeks, months or years; or the day to begin")
                    @Nullable
                    String when,
            @Mixin NodeSession session) {
        Terminal terminal = session.terminal();
        List<NodeSession.Reached> nodes = session.reach();
        ZoneId zone = ZoneId.systemDefault();
        JsonObject ledger = nodes.getFirst().status().object("ledger");
        if (when != null) {
            Instant target = target(when, ledger.instant("timeMillis").atZone(zone));
            ledger = move(target, nodes, session);
        }
        terminal.result(ledger);
        terminal.say("The ledger's time is " + Display.time(ledger.instant("timeMillis"), zone) + " ("
                + Display.zone(zone) + ").");
    }

    static Instant target(String when, ZonedDateTime now) {
        Matcher step = STEP.matcher(when);
        ZonedDateTime target;
        if (step.matches()) {
            target = now.plus(
                    Long.parseLong(step.group(1)),
                    ChronoUnit.valueOf(step.group(2).toUpperCase(Locale.ROOT) + "S"));
        } else if (when.matches("[0-9]{4}-.*")) {
            target = ArgumentTypes.day(when).atStartOfDay(now.getZone());
        } else {
            throw CommandFailure.usage(
                    "'" + when + "' is no step or day. Write it like +1day, +7months or 2027-04-01.");
        }
        if (!target.isAfter(now)) {
            throw CommandFailure.usage("The clock moves only forward, and it is "
                    + Display.time(now.toInstant(), now.getZone()) + " already.");
        }
        if (target.getYear() >= END_YEAR) {
            throw CommandFailure.usage("The clock ends with the year " + (END_YEAR - 1) + ". Choose a smaller step.");
        }
        return target.toInstant();
    }

    private static JsonObject move(Instant target, List<NodeSession.Reached> nodes, NodeSession session) {
        NodeSession.Reached validator = NodeSession.validators(nodes).getFirst();
        HttpCall call =
                HttpCall.of("PUT", "lab", "clock").body(JsonObject.EMPTY.with("timeMillis", target.toEpochMilli()));
        JsonObject ledger = validator.ask(call);
        session.await(
                "a block with the new time",
                () -> nodes.stream()
                        .allMatch(node ->
                                !node.ask(STATUS).instant("tipTimestampMillis").isBefore(target)));
        if (session.isLocal()) {
            WalletSession wallet = new WalletSession(session.terminal());
            session.await("the wallet", () -> hasFollowed(wallet, target));
        }
        return ledger;
    }

    /** The next command must not find the wallet in the past. A wallet that cannot be asked is no reason to wait. */
    private static boolean hasFollowed(WalletSession wallet, Instant target) {
        try {
            return !wallet.rensa().status().ledgerTime().orElse(target).isBefore(target);
        } catch (RensaException e) {
            return true;
        }
    }
}
