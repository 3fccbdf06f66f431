package dev.rensa.explorer.api;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.request.RequestCodes;
import dev.rensa.service.request.TextConverter;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.ws.rs.ConstrainedTo;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Converts the parameters that name a part of the chain. Each kind has its own problem code. */
@Provider
@Priority(Priorities.USER - 1)
@ConstrainedTo(RuntimeType.SERVER)
public class ChainParameters implements ParamConverterProvider {
    /** Marks a {@code BlockHash} or {@code TransactionId}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(implementation = String.class, pattern = TextFormats.HASH)
    @interface HexHash {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(minimum = "0", maximum = "" + Inputs.MAX_NUMBER)
    @interface Height {}

    /** A position in a block. */
    @Retention(RetentionPolicy.RUNTIME)
    @Schema(minimum = "0", maximum = "999999999")
    @interface BlockPosition {}

    @Override
    public <T> @Nullable ParamConverter<T> getConverter(Class<T> type, Type generic, Annotation[] annotations) {
        for (Annotation annotation : annotations) {
            if (annotation instanceof HexHash) {
                return new TextConverter<>(type == BlockHash.class ? Inputs::blockHash : Inputs::transactionId);
            }
            if (annotation instanceof Height || annotation instanceof BlockPosition) {
                return new TextConverter<>(annotation instanceof Height ? Inputs::height : Inputs::position);
            }
        }
        return null;
    }

    @Produces
    @Singleton
    static RequestCodes codes() {
        return new RequestCodes(ExplorerProblem.OUT_OF_RANGE.code(), ExplorerProblem.NO_BODY.code());
    }
}
