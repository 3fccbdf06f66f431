package dev.rensa.client.joint;

import dev.rensa.client.error.JointException;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.SignerCurve;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads public keys and signatures as OpenSSL, PKCS#11 devices and cloud key services write them. One input can have
 * several readings, such as hexadecimal digits and base64. The curve decides for a key, and verification for a signature.
 */
public final class OutsideForms {

    private static final HexFormat HEX = HexFormat.of();
    private static final int DIGITS = 64;

    /** AWS, Google and Azure's command line, then Azure's REST API and its older command line. */
    private static final List<String> SIGNATURE_FIELDS = List.of("Signature", "signature", "value", "result");

    /** AWS and Google. */
    private static final List<String> KEY_FIELDS = List.of("PublicKey", "pem");

    private static final Pattern PEM = Pattern.compile("-----BEGIN PUBLIC KEY-----([^-]*)-----END PUBLIC KEY-----");

    /** A point of SEC 1: bare, in the octet string of PKCS#11, or in a SubjectPublicKeyInfo that names secp256k1. */
    private static final Pattern POINT =
            Pattern.compile("(?:|04(?:41|21)|30..301006072a8648ce3d020106052b8104000a03..00)"
                    + "(?:(0[23])(\\p{XDigit}{64})|04(\\p{XDigit}{64})(\\p{XDigit}{64}))");

    /** The start of a SubjectPublicKeyInfo of any algorithm. */
    private static final Pattern ANY_KEY = Pattern.compile("30(?:..|81..|82....)30..06.*");

    /** Also the no-break spaces and invisible characters that e-mails and web pages add. */
    static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

    private static final Pattern PRINTABLE = Pattern.compile("[\\s\\p{Print}]*");

    private OutsideForms() {}

    /** The compressed key, in hexadecimal digits. */
    static String key(byte[] input) {
        List<String> keys = readings(input, KEY_FIELDS)
                .filter(POINT.asMatchPredicate().or(ANY_KEY.asMatchPredicate()))
                .toList();
        if (keys.isEmpty()) {
            throw new JointException(
                    "invalid-key",
                    "This has no readable public key. Give PEM, DER, an EC point, or the JSON of a key service.");
        }
        return keys.stream()
                .flatMap(reading -> compress(reading).stream())
                .findFirst()
                .orElseThrow(() -> new JointException(
                        "invalid-key",
                        "This is no public key of the curve secp256k1. Keys of other curves, such as P-256, cannot"
                                + " sign here."));
    }

    private static Optional<String> compress(String reading) {
        Matcher point = POINT.matcher(reading);
        if (!point.matches()) {
            return Optional.empty();
        }
        if (point.group(1) != null) {
            return SignerCurve.y(number(point.group(2)), false).map(y -> point.group(1) + point.group(2));
        }
        BigInteger y = number(point.group(4));
        return SignerCurve.y(number(point.group(3)), y.testBit(0))
                .filter(y::equals)
                .map(same -> (y.testBit(0) ? "03" : "02") + point.group(3));
    }

    /**
     * Like {@link #signatures}, but never empty.
     *
     * @throws JointException if the input has no readable signature
     */
    public static List<String> requireSignatures(byte[] input) {
        List<String> found = signatures(input);
        if (found.isEmpty()) {
            throw new JointException(
                    "unreadable-signature",
                    "This has no readable signature. Give DER or the raw signature, as bytes, hexadecimal digits, base64"
                            + " or the JSON of a key service.");
        }
        return found;
    }

    /** Each {@code r ‖ s} that the input can mean, with the lower s, in hexadecimal digits. */
    public static List<String> signatures(byte[] input) {
        List<String> found = new ArrayList<>();
        // The text output of a key service has the signature between other words.
        Stream<String> words = SPACE.splitAsStream(textOf(input)).flatMap(OutsideForms::ofText);
        Stream.concat(readings(input, SIGNATURE_FIELDS), words).distinct().forEach(reading -> {
            ofDer(reading).ifPresent(found::add);
            // Some devices drop the leading zeros of r or s, so the border between them is unknown.
            if (reading.length() >= 2 * DIGITS - 8) {
                for (int border = reading.length() - DIGITS; border <= DIGITS; border += 2) {
                    normalise(reading.substring(0, border), reading.substring(border))
                            .ifPresent(found::add);
                }
            }
        });
        return found;
    }

    /** Reads {@code 30 length 02 length r 02 length s}. */
    private static Optional<String> ofDer(String der) {
        if (!der.matches("30..02..(..){4,70}")) {
            return Optional.empty();
        }
        int endOfR = 8 + 2 * HexFormat.fromHexDigits(der, 6, 8);
        return endOfR > 8
                        && endOfR + 4 < der.length()
                        && der.startsWith("02", endOfR)
                        && der.length() == endOfR + 4 + 2 * HexFormat.fromHexDigits(der, endOfR + 2, endOfR + 4)
                ? normalise(der.substring(8, endOfR), der.substring(endOfR + 4))
                : Optional.empty();
    }

    private static Optional<String> normalise(String rDigits, String sDigits) {
        BigInteger r = number(rDigits);
        BigInteger s = number(sDigits);
        return r.max(s).compareTo(SignerCurve.ORDER) < 0
                ? Optional.of(digits(r) + digits(s.min(SignerCurve.ORDER.subtract(s))))
                : Optional.empty();
    }

    /** The bytes that the input can stand for, in hexadecimal digits. */
    private static Stream<String> readings(byte[] input, List<String> fields) {
        String text = textOf(input);
        // A sentence of 64 letters has the length of a raw signature.
        boolean isText = PRINTABLE.matcher(text).matches();
        return Stream.concat(
                isText ? Stream.empty() : Stream.of(HEX.formatHex(input)),
                Stream.concat(Stream.of(text), ofJson(text, fields)).flatMap(OutsideForms::ofText));
    }

    /** Windows PowerShell writes UTF-16. */
    private static String textOf(byte[] input) {
        boolean isWide = input.length > 1 && input[0] == (byte) 0xff && input[1] == (byte) 0xfe;
        return new String(input, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    private static Stream<String> ofJson(String text, List<String> fields) {
        try {
            JsonObject json = JsonObject.parse(text);
            JsonObject webKey = json.findObject("key").orElse(json);
            if (webKey.has("x") && webKey.has("y")) {
                return ofBase64(webKey.text("x"))
                        .flatMap(x -> ofBase64(webKey.text("y")).map(y -> "04" + digits(number(x)) + digits(number(y))))
                        .stream();
            }
            return fields.stream().filter(json::has).map(json::text).toList().stream();
        } catch (IllegalArgumentException notJson) {
            return Stream.empty();
        }
    }

    private static Stream<String> ofText(String text) {
        Matcher pem = PEM.matcher(text);
        String plain =
                SPACE.matcher(pem.find() ? pem.group(1) : text).replaceAll("").replace("\"", "");
        String digits = plain.replaceFirst("^0x", "").replace(":", "");
        boolean isHex = digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit);
        return Stream.concat(
                isHex ? Stream.of(HEX.formatHex(HEX.parseHex(digits))) : Stream.empty(), ofBase64(plain).stream());
    }

    private static Optional<String> ofBase64(String text) {
        try {
            return Optional.of(HEX.formatHex(
                    Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'))));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static BigInteger number(String digits) {
        return new BigInteger(digits, 16);
    }

    private static String digits(BigInteger number) {
        return String.format("%064x", number);
    }
}
