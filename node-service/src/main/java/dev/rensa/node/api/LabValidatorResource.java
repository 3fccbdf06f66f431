package dev.rensa.node.api;

import dev.rensa.protocol.api.BehaviourRequest;
import dev.rensa.protocol.api.ClockRequest;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorBehaviour;
import dev.rensa.protocol.api.route.LabValidatorApi;
import java.util.concurrent.CompletionStage;

/** Makes a validator misbehave in the lab, and moves the ledger clock. */
public class LabValidatorResource implements LabValidatorApi {

    private final LabControl control;
    private final LabResource lab;
    private final StatusResource status;

    LabValidatorResource(LabControl control, LabResource lab, StatusResource status) {
        this.status = status;
        this.control = control;
        this.lab = lab;
    }

    @Override
    public CompletionStage<LabView> behave(BehaviourRequest body) {
        ValidatorBehaviour behaviour = ValidatorBehaviour.of(body.behaviour()).orElseThrow();
        return control.behave(behaviour).thenApply(_ -> lab.lab());
    }

    @Override
    public CompletionStage<StatusView.LedgerView> moveClock(ClockRequest body) {
        return control.moveClock(body.timeMillis()).thenApply(_ -> status.ledger());
    }
}
