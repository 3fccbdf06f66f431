/// The stored form of the steps on which later decisions depend.
///
/// A transfer's history has one text per step. The beginning of that text is the step's code, and only `StepKind` knows
/// the codes.
@NullMarked
package dev.rensa.wallet.transfer.step;

import org.jspecify.annotations.NullMarked;
