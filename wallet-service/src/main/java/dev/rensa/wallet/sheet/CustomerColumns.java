package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.Columns.Heading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the columns in another system's table of customers. The user's choice counts first, and then the usual
 * headings. A memo has no usual heading, because it is public and exports have private notes.
 */
final class CustomerColumns {

    private static final Heading IGNORED = new Heading("ignored", "");

    private static final Map<String, String> OPTIONS = Map.of(
            Columns.RECIPIENT, "--customer-column",
            Columns.COINS, "--balance-column",
            Columns.LAST_DAY, "--last-day-column",
            Columns.NAME, "--name-column",
            Columns.MEMO, "--memo-column");

    private static final Pattern CUSTOMER = Pattern.compile("recipient|(customer|member)(id)?|(会員|顧客)番号");

    /** These count only if a table has none of the above. A repeated move-in must find the same wallets. */
    private static final Pattern OTHER_CUSTOMER =
            Pattern.compile("(customer|member|membership|会員|顧客|お客様)(id|no|number|code|番号|コード)|宛先|送金先|振込先|支払先|受取人");

    private static final Pattern BALANCE = Pattern.compile("(points?|loyalty|loyaltypoints?|rewards?)balance"
            + "|(current|available|remaining)points?|ポイント残(高|数)?|(保有|所持|保持|残|現在の?|利用可能)ポイント数?");

    /** These can also be money, or all that was ever earned. They count only if no other column is a rival. */
    private static final Pattern VAGUE_BALANCE = Pattern.compile("balance|quantity|(loyalty)?points?|残高|数量|ポイント数?");

    private static final Pattern RIVAL = Pattern.compile("(?<!ap)point|pts|balance|remaining|available|ポイント|残");
    private static final Pattern NO_RIVAL = Pattern.compile("(date|expiry|number|日時?|期限|番号)$");

    private static final Pattern LAST_DAY =
            Pattern.compile("(points?)?(expir(y|ation|es?)(date|at|on)?|expired(date|at|on)|valid(until|through|to))"
                    + "|ポイントの?(有効)?期限日?|有効期限日");

    /** These can also mean the end of a membership or of a plastic card. */
    private static final Pattern VAGUE_LAST_DAY =
            Pattern.compile("until|thr(ough|u)$|expir(?!ed|ing)|^exp(date)?$|validity|enddate|期限|(失効|満了).*日");

    /** The first of these that a table has gives the name. */
    private static final List<Pattern> NAMES = Stream.of(
                    "name|氏名|お?名前",
                    "(full|customer|member)name|(会員|顧客|お客様)氏?名",
                    "(first|last|given|family|sur)name|[姓名]|(氏名|お?名前)\\([姓名]\\)",
                    "(name|氏名|お?名前)\\(.*\\)")
            .map(Pattern::compile)
            .toList();

    private final TableForm form;

    CustomerColumns(TableForm form) {
        this.form = form;
    }

    /** A title may have the word for a customer, but names no balance. */
    boolean isHead(List<String> cells) {
        return Stream.of(Columns.RECIPIENT, Columns.COINS)
                .allMatch(column -> cells.stream().anyMatch(cell -> names(column, cell)));
    }

    /** Whether a heading is the chosen one for a column, or else a usual one. */
    boolean names(String column, String cell) {
        List<String> chosen = form.chosen().get(column);
        if (chosen != null) {
            return chosen.stream().anyMatch(each -> isSame(each, cell));
        }
        Heading heading = Heading.asWritten(cell);
        String word = Columns.joined(heading.column());
        return !isChosen(cell)
                && switch (column) {
                    case Columns.RECIPIENT ->
                        isCustomer(cell) || OTHER_CUSTOMER.matcher(word).matches();
                    case Columns.COINS ->
                        (BALANCE.matcher(word).matches()
                                        || VAGUE_BALANCE.matcher(word).matches())
                                && (heading.unit().isEmpty() || WrittenAmount.isSymbol(heading.unit(), form));
                    case Columns.LAST_DAY ->
                        Columns.LAST_DAYS.contains(word)
                                || LAST_DAY.matcher(word).matches();
                    default -> false;
                };
    }

    /** Throws {@link SheetException} if a column is missing or doubtful. */
    List<Heading> assign(List<String> cells, long line) {
        Map<String, Heading> assigned = new HashMap<>();
        for (String column : List.of(Columns.RECIPIENT, Columns.COINS, Columns.LAST_DAY, Columns.NAME, Columns.MEMO)) {
            for (String cell : find(column, cells, line)) {
                Heading other = assigned.put(cell, new Heading(column, ""));
                if (other != null && !other.column().equals(column)) {
                    throw new SheetException("the options " + OPTIONS.get(other.column()) + " and "
                            + OPTIONS.get(column) + " both name the column `" + cell + "`");
                }
            }
        }
        if (!form.chosen().containsKey(Columns.COINS)) {
            requireNoRival(cells, assigned.keySet(), line);
        }
        return cells.stream().map(cell -> assigned.getOrDefault(cell, IGNORED)).toList();
    }

    private List<String> find(String column, List<String> cells, long line) {
        for (String chosen : form.chosen().getOrDefault(column, List.of())) {
            if (cells.stream().noneMatch(cell -> isSame(chosen, cell))) {
                throw new SheetException("line " + line + " has no heading `" + chosen + "`, which "
                        + OPTIONS.get(column) + " names. It has " + Columns.quoted(cells));
            }
        }
        List<String> found = cells.stream().filter(cell -> names(column, cell)).toList();
        if (column.equals(Columns.NAME)) {
            return form.chosen().containsKey(column) ? found : usualName(cells);
        }
        if (column.equals(Columns.RECIPIENT) && found.stream().anyMatch(CustomerColumns::isCustomer)) {
            found = found.stream().filter(CustomerColumns::isCustomer).toList();
        }
        if (found.size() > 1) {
            throw several(column, found, line);
        }
        if (found.isEmpty() && column.equals(Columns.LAST_DAY) && !form.chosen().containsKey(column)) {
            requireNoVagueLastDay(cells, line);
        }
        if (found.isEmpty() && (column.equals(Columns.RECIPIENT) || column.equals(Columns.COINS))) {
            throw new SheetException("no heading in line " + line + " certainly means the "
                    + form.kind().nameOf(column) + ": name one with " + OPTIONS.get(column) + ". The line has "
                    + Columns.quoted(cells));
        }
        return found;
    }

    private void requireNoVagueLastDay(List<String> cells, long line) {
        List<String> vague = cells.stream()
                .filter(cell -> !isChosen(cell))
                .filter(cell -> VAGUE_LAST_DAY.matcher(Columns.joined(cell)).find())
                .toList();
        if (!vague.isEmpty()) {
            throw new SheetException(Columns.quoted(vague) + " in line " + line + " may mean the expiry date of the"
                    + " points: name the column with " + OPTIONS.get(Columns.LAST_DAY)
                    + ", or give that option the value `none`");
        }
    }

    private static boolean isCustomer(String cell) {
        return CUSTOMER.matcher(Columns.joined(Heading.asWritten(cell).column()))
                .matches();
    }

    private List<String> usualName(List<String> cells) {
        return NAMES.stream()
                .map(usual -> cells.stream()
                        .filter(cell -> !isChosen(cell)
                                && usual.matcher(Columns.joined(cell)).matches())
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private void requireNoRival(List<String> cells, Set<String> assigned, long line) {
        String balance = find(Columns.COINS, cells, line).getFirst();
        List<String> rivals = cells.stream()
                .filter(cell -> cell.equals(balance) || (!assigned.contains(cell) && isRival(Columns.joined(cell))))
                .toList();
        String word = Columns.joined(Heading.asWritten(balance).column());
        if (rivals.size() > 1 && VAGUE_BALANCE.matcher(word).matches()) {
            throw several(Columns.COINS, rivals, line);
        }
    }

    private static boolean isRival(String word) {
        return RIVAL.matcher(word).find() && !NO_RIVAL.matcher(word).find();
    }

    private SheetException several(String column, List<String> cells, long line) {
        boolean areSame = cells.stream().allMatch(cell -> isSame(cell, cells.getFirst()));
        return new SheetException("several headings in line " + line + " can mean the "
                + (column.equals(Columns.LAST_DAY) ? "expiry date" : form.kind().nameOf(column)) + ": "
                + Columns.quoted(cells) + ". "
                + (areSame ? "Keep only one of them" : "Name the right one with " + OPTIONS.get(column)));
    }

    private boolean isChosen(String cell) {
        return form.chosen().values().stream().flatMap(List::stream).anyMatch(each -> isSame(each, cell));
    }

    private static boolean isSame(String heading, String other) {
        return Columns.joined(heading).equals(Columns.joined(other));
    }
}
