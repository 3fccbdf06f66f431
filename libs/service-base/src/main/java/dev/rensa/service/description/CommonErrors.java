package dev.rensa.service.description;

import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/** Adds the errors that many operations of a service share. An operation declares its own with {@code APIResponse}. */
public final class CommonErrors {
    private CommonErrors() {}

    /** Keeps the operation's own description unless it is the framework's default, such as "Not Allowed". */
    public static APIResponse add(Operation operation, int status, String description) {
        String code = Integer.toString(status);
        APIResponse response = operation.getResponses().getAPIResponse(code);
        if (response == null
                || response.getDescription() == null
                || response.getDescription().matches("Not [A-Z]\\w+|Bad Request")) {
            response = OASFactory.createAPIResponse().description(description);
            operation.getResponses().addAPIResponse(code, response);
        }
        return response;
    }

    /** Declares the header as optional, because only some codes of a status send it. */
    public static void addRetryAfter(APIResponse response) {
        response.addHeader(
                "Retry-After",
                OASFactory.createHeader()
                        .description("Seconds to wait, if known")
                        .schema(OASFactory.createSchema().addType(SchemaType.INTEGER)));
    }
}
