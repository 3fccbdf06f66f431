package dev.rensa.wallet.sheet;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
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
 * what a sheet hides. The scan uses the library's XML parser, so that both see the same content.
 */
final class WorkbookScan {

    /** Largest size of all parts after unpacking, in bytes: twice that of 10,000 rows with the longest memos. */
    private static final int MAX_UNPACKED_BYTES = 16 << 20;

    private static final String STRICT = "http://purl.oclc.org/ooxml/spreadsheetml/main";

    /** By the name of the part, in lower case. */
    private final Map<String, SheetScan> sheets = new HashMap<>();

    /** For each part with relationships, their targets by id. */
    private final Map<String, Map<String, String>> targets = new HashMap<>();

    private String mainPart = "";
    private boolean hasStyles;
    private boolean asksForCalculation;

    private WorkbookScan() {}

    /** Throws {@link SheetException} if the workbook would need too much memory, or is of the Strict kind. */
    static WorkbookScan of(byte[] file) throws IOException {
        WorkbookScan scan = new WorkbookScan();
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                .get()) {
            int left = MAX_UNPACKED_BYTES;
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                try (InputStream content = zip.getInputStream(entry)) {
                    byte[] part = content.readNBytes(left + 1);
                    left -= part.length;
                    requireSmall(left >= 0);
                    scan.part(entry.getName().toLowerCase(Locale.ROOT), part);
                }
            }
        }
        return scan;
    }

    static void requireSmall(boolean isSmall) {
        if (!isSmall) {
            throw new SheetException("the workbook is too large: copy the payments into a new one");
        }
    }

    static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    static boolean isSet(XMLStreamReader xml, String name) {
        return attribute(xml, name).matches("1|true");
    }

    boolean hasStyles() {
        return hasStyles;
    }

    /** Whether the program that wrote the workbook has left its formulas to the spreadsheet. */
    boolean asksForCalculation() {
        return asksForCalculation;
    }

    /** What was found in the sheet to which the workbook refers by this id. */
    SheetScan sheet(String id) throws IOException {
        String folder = mainPart.substring(0, mainPart.lastIndexOf('/') + 1);
        String relationships = folder + "_rels/" + mainPart.substring(folder.length()) + ".rels";
        String target = targets.getOrDefault(relationships, Map.of()).getOrDefault(id, "");
        SheetScan sheet = sheets.get(target.startsWith("/") ? target.substring(1) : folder + target);
        if (sheet == null) {
            throw new IOException("no part holds the sheet " + id);
        }
        return sheet;
    }

    /** Every part is scanned as a sheet, because the library reads whichever part the workbook names. */
    private void part(String name, byte[] content) throws IOException {
        XMLInputFactory parsers = new InputFactoryImpl();
        parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        SheetScan sheet = new SheetScan();
        sheets.put(name, sheet);
        try {
            XMLStreamReader xml = parsers.createXMLStreamReader(new ByteArrayInputStream(content));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    element(name, xml);
                    sheet.start(xml);
                }
                if (xml.isEndElement()) {
                    sheet.end(xml);
                }
            }
        } catch (XMLStreamException notXml) {
            // Pictures and printer settings are no XML. The library would read on in a row that the scan has given up.
            if (sheet.isInRow()) {
                throw new IOException(notXml);
            }
        }
    }

    private void element(String part, XMLStreamReader xml) {
        switch (xml.getLocalName()) {
            case "sheets" -> {
                if (STRICT.equals(xml.getNamespaceURI())) {
                    throw new SheetException("this workbook has the format `Strict Open XML Spreadsheet`:"
                            + " save it as `Excel Workbook`, or as `CSV UTF-8`");
                }
                mainPart = part;
            }
            case "calcPr" -> asksForCalculation |= isSet(xml, "fullCalcOnLoad");
            case "styleSheet" -> hasStyles = true;
            case "Relationship" ->
                targets.computeIfAbsent(part, _ -> new HashMap<>())
                        .put(attribute(xml, "Id"), attribute(xml, "Target").toLowerCase(Locale.ROOT));
            default -> {}
        }
    }
}
