/// Finds boolean settings whose value is neither true nor false.
///
/// The framework reads such a value as false. The services still start with it, because installations may have run with
/// the typo for years. They name the setting in the log, and count it in a metric that has an alert.
@NullMarked
package dev.rensa.service.setting;

import org.jspecify.annotations.NullMarked;
