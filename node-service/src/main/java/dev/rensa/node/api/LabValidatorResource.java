package dev.rensa.node.api;

import dev.rensa.protocol.api.BehaviourRequest;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.route.LabValidatorApi;
import java.util.concurrent.CompletionStage;

/** Makes a validator misbehave in the lab. */
public class LabValidatorResource implements LabValidatorApi {

    private final LabControl control;
    private final LabResource lab;

    LabValidatorResource(LabControl control, LabResource lab) {
        this.control = control;
        this.lab = lab;
    }

    @Override
    public CompletionStage<LabView> behave(BehaviourRequest body) {
        ValidatorBehaviour behaviour = ValidatorBehaviour.of(body.behaviour()).orElseThrow();
        return control.behave(behaviour).thenApply(_ -> lab.lab());
    }
}
