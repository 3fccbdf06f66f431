// The second tap of a double tap lands on whatever the first one has brought up.
const DOUBLE_TAP_MILLIS = 700;

/** Disables a new button, or a fieldset of them, for a moment. */
export function ignoreSecondTap(control) {
  control.disabled = true;
  clearTimeout(control.timer);
  control.timer = setTimeout(() => (control.disabled = false), DOUBLE_TAP_MILLIS);
}
