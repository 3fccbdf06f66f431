package dev.rensa.service.description;

import io.quarkus.arc.Unremovable;
import io.quarkus.smallrye.openapi.runtime.OpenApiConstants;
import io.quarkus.smallrye.openapi.runtime.OpenApiDocumentService;
import io.smallrye.openapi.runtime.io.Format;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves {@code /q/openapi} from the files that the build has written. Quarkus would parse and print those files at each
 * start, to apply filters. All of Rensa's filters run in the build.
 */
@Singleton
@Alternative
@Priority(1)
@Unremovable
class BuiltDocument extends OpenApiDocumentService {

    private final ClassLoader application = Thread.currentThread().getContextClassLoader();
    private final Map<Format, byte[]> documents = new ConcurrentHashMap<>();

    BuiltDocument() {
        hideFilesFromQuarkus();
    }

    /** Quarkus has no setting that skips the parsing. */
    private static void hideFilesFromQuarkus() {
        OpenApiConstants.classLoader = ClassLoader.getPlatformClassLoader();
    }

    @Override
    public byte[] getDocument(String documentName, Format format) {
        return documents.computeIfAbsent(
                format, _ -> Resources.read(application, OpenApiConstants.BASE_NAME + "." + format));
    }
}
