package dev.rensa.cli.local.up;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import dev.rensa.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;

/** Draws a QR code with characters, two rows of modules in each line. */
final class TerminalQr {

    /** Cameras need dark modules on a light ground, whatever colours the terminal has. */
    private static final String BLACK_ON_WHITE = "\033[30;107m";

    private static final String RESET = "\033[0m";

    private TerminalQr() {}

    static void print(String text, Terminal terminal) {
        for (String line : terminal.wantsJson() ? List.<String>of() : lines(text)) {
            terminal.out().println("  " + (terminal.isWatched() ? BLACK_ON_WHITE + line + RESET : line));
        }
    }

    static List<String> lines(String text) {
        BitMatrix modules;
        try {
            modules = new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0);
        } catch (WriterException e) {
            throw new IllegalArgumentException("too long for a QR code: " + text, e);
        }
        List<String> lines = new ArrayList<>();
        for (int y = 0; y < modules.getHeight(); y += 2) {
            StringBuilder line = new StringBuilder();
            for (int x = 0; x < modules.getWidth(); x++) {
                boolean lower = y + 1 < modules.getHeight() && modules.get(x, y + 1);
                line.append(" ▀▄█".charAt((modules.get(x, y) ? 1 : 0) + (lower ? 2 : 0)));
            }
            lines.add(line.toString());
        }
        return lines;
    }
}
