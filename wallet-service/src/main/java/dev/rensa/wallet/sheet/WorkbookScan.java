package dev.rensa.wallet.sheet;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.Collections;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/**
 * Looks through a workbook before the library reads it. The library allocates whatever a row asks for, and does not tell
 * which columns are hidden, or whether an empty result of a formula is a text. The scan uses the library's XML parser, so that both see the same content.
 */
final class WorkbookScan {

    /** Largest size of all parts after unpacking, in bytes: twice that of 10,000 rows with the longest memos. */
    private static final int MAX_UNPACKED_BYTES = 16 << 20;

    /** The last column of a spreadsheet is XFD. */
    private static final int MAX_COLUMNS = 16_384;

    /** Limit of the number of formulas times the longest one. The library copies a shared formula for each cell. */
    private static final long MAX_FORMULA_CHARACTERS = 16 << 20;

    private final BitSet hidden = new BitSet();
    private String address = "";
    private boolean isText;
    private boolean isFormula;
    private int column;
    private int depth;
    private int rowDepth = -1;
    private int cellsInRow;
    private long formulas;
    private int longestFormula;

    private WorkbookScan() {}

    /** Throws {@link SheetException} if the workbook would need too much memory, or has values in hidden columns. */
    static void check(byte[] file) throws IOException {
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                .get()) {
            int left = MAX_UNPACKED_BYTES;
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                try (InputStream content = zip.getInputStream(entry)) {
                    byte[] part = content.readNBytes(left + 1);
                    left -= part.length;
                    requireSmall(left >= 0);
                    new WorkbookScan().scan(part);
                }
            }
        }
    }

    static void requireSmall(boolean isSmall) {
        if (!isSmall) {
            throw new SheetException("the workbook is too large: copy the payments into a new one");
        }
    }

    private void scan(byte[] part) throws IOException {
        XMLInputFactory parsers = new InputFactoryImpl();
        parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try {
            XMLStreamReader xml = parsers.createXMLStreamReader(new ByteArrayInputStream(part));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    depth++;
                    element(xml);
                }
                if (xml.isEndElement() && depth-- == rowDepth) {
                    rowDepth = -1;
                }
            }
        } catch (XMLStreamException notXml) {
            // Pictures and printer settings are no XML. The library would read on in a row that the scan has given up.
            if (rowDepth >= 0) {
                throw new IOException(notXml);
            }
        }
    }

    private void element(XMLStreamReader xml) throws XMLStreamException {
        // Other parts, such as charts, have elements with the names of those in a row.
        if (rowDepth < 0 && !xml.getLocalName().matches("col|row")) {
            return;
        }
        switch (xml.getLocalName()) {
            case "col" -> {
                if (attribute(xml, "hidden").matches("1|true")) {
                    hidden.set(columnNumber(xml, "min"), columnNumber(xml, "max") + 1);
                }
            }
            case "row" -> {
                if (rowDepth < 0) {
                    rowDepth = depth;
                    column = 0;
                    cellsInRow = 0;
                }
            }
            case "c" -> cell(xml);
            case "f" -> {
                isFormula = true;
                longestFormula = Math.max(longestFormula, xml.getElementText().length());
                requireSmall(++formulas * longestFormula <= MAX_FORMULA_CHARACTERS);
            }
            case "v", "is" -> value(xml);
            default -> {}
        }
    }

    private void value(XMLStreamReader xml) throws XMLStreamException {
        if (hidden.get(column)) {
            throw new SheetException(
                    "column " + column + " is hidden: show it if it belongs to the payments, or delete it");
        }
        // Programs that write workbooks leave the calculation to the spreadsheet.
        if (isFormula && !isText && xml.getElementText().isEmpty()) {
            throw CellText.withoutValue(address);
        }
    }

    private void cell(XMLStreamReader xml) {
        address = attribute(xml, "r");
        isText = attribute(xml, "t").matches("str|inlineStr");
        isFormula = false;
        int named = 0;
        for (int i = 0; i < address.length(); i++) {
            char letter = address.charAt(i);
            if (letter != '$' && (letter < '0' || letter > '9')) {
                requireSmall(letter >= 'A' && letter <= 'Z');
                named = named * 26 + letter - 'A' + 1;
                requireSmall(named <= MAX_COLUMNS);
            }
        }
        column = named > 0 ? named : column + 1;
        requireSmall(++cellsInRow <= MAX_COLUMNS);
    }

    private static int columnNumber(XMLStreamReader xml, String name) {
        return Math.clamp(Long.parseLong(attribute(xml, name)), 1, MAX_COLUMNS);
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }
}
