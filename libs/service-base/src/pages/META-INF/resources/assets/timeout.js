/** A signal that aborts after some time. Safari has AbortSignal.timeout only from version 16. */
export function timeoutSignal(millis) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException("the request timed out", "TimeoutError")), millis);
  return controller.signal;
}
