package dev.rensa.node.api;

import dev.rensa.protocol.api.BehaviourRequest;
import dev.rensa.protocol.api.LabValidatorApi;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Makes a validator misbehave in the lab. */
public class LabValidatorResource implements LabValidatorApi {

    private final LabControl control;
    private final LabResource lab;

    LabValidatorResource(LabControl control, LabResource lab) {
        this.control = control;
        this.lab = lab;
    }

    @Override
    public CompletionStage<LabView> behave(@Nullable BehaviourRequest request) {
        ValidatorBehaviour behaviour = ValidatorBehaviour.of(request == null ? null : request.behaviour())
                .orElseThrow(() -> RequestChecks.malformed("`behaviour` must be `honest`, `silent` or `two-faced`"));
        return control.behave(behaviour).thenApply(_ -> lab.lab());
    }
}
