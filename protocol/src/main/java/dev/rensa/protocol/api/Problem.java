package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.verdict.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * An error in the format of RFC 9457, served as {@code application/problem+json}.
 *
 * @param type a URI that names the kind of problem: {@code urn:rensa:problem:} and the code
 * @param title the code in words
 * @param status the HTTP status
 * @param detail what was wrong in this request, which limit or setting applies, and what to do
 * @param code the reason code, for programs
 * @param operation position of the operation that caused it, from 0; absent if no single operation did
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
        String type,
        String title,
        int status,
        @Nullable String detail,
        String code,
        @Nullable Integer operation) {

    /** Media type of a problem document. */
    public static final String MEDIA_TYPE = "application/problem+json";

    /** The problem document of a rejection. */
    public static Problem of(int status, Rejection rejection) {
        return of(status, rejection.reason().code(), rejection.detail()).inOperation(rejection.operation());
    }

    /** The same with the position of the operation that caused it. */
    public Problem inOperation(@Nullable Integer index) {
        return new Problem(type, title, status, detail, code, index);
    }

    /** A problem document with a code of a service's own. */
    public static Problem of(int status, String code, String detail) {
        String words = code.replace('-', ' ');
        String title = Character.toUpperCase(words.charAt(0)) + words.substring(1);
        return new Problem("urn:rensa:problem:" + code, title, status, detail, code, null);
    }
}
