/// Prepares text for the output of commands and for logs. Text of users and peers cannot pose as either.
///
/// **Logs are filtered in one place.** Escaping at each call would be forgotten somewhere, and libraries log such text
/// too.
@NullMarked
package dev.rensa.service.output;

import org.jspecify.annotations.NullMarked;
