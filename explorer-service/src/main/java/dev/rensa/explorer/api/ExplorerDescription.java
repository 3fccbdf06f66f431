package dev.rensa.explorer.api;

import dev.rensa.service.description.CommonErrors;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;

/** Adds the common errors to {@code /q/openapi}. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class ExplorerDescription implements OASFilter {
    @Override
    public void filterOpenAPI(OpenAPI document) {
        document.getPaths()
                .getPathItems()
                .forEach((path, item) ->
                        item.getOperations().forEach((method, operation) -> describe(path, method, operation)));
    }

    private static void describe(String path, PathItem.HttpMethod method, Operation operation) {
        if (operation.getParameters() != null || operation.getRequestBody() != null) {
            CommonErrors.add(operation, 400, "A parameter or the body is invalid; `detail` says which.");
        }
        // Every address has an account, and everybody may submit a transaction.
        if (path.contains("{") && !path.endsWith("{address}")) {
            CommonErrors.add(operation, 404, "The resource was not found.");
        }
        if (method != PathItem.HttpMethod.GET && !path.equals("/api/tx")) {
            CommonErrors.add(operation, 403, "The caller may not use administrative operations.");
        }
        if (operation.getRequestBody() != null) {
            CommonErrors.add(operation, 413, "The body is too large.");
            CommonErrors.add(operation, 415, "This path does not support the media type of the body.");
        }
        CommonErrors.add(operation, 403, "The Host header of a local call is not a name of this machine.");
        CommonErrors.add(operation, 406, "This path cannot respond with a media type in the Accept header.");
        CommonErrors.add(operation, 503, "The nodes or the index are unavailable: try again later.");
    }
}
