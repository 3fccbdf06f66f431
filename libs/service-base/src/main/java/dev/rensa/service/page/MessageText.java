package dev.rensa.service.page;

import java.util.List;

/** One text of a message file. Without parameters it is shown as it stands. */
record MessageText(List<String> parameters, String text) {}
