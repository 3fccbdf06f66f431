/// The stored form of the steps on which later decisions depend.
///
/// The audit log has one text per step, and released versions read it during a rolling upgrade. The beginning of that
/// text is therefore the step's code, and only `StepKind` knows it.
@NullMarked
package dev.rensa.wallet.transfer.step;

import org.jspecify.annotations.NullMarked;
