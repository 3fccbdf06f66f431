/// Keeps the text of users and peers from posing as the output of a command or as a line of a log.
///
/// **Logs are filtered in one place.** Escaping at each call would be forgotten somewhere, and libraries log such text
/// too.
@NullMarked
package dev.rensa.service.output;

import org.jspecify.annotations.NullMarked;
