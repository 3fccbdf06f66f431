package dev.rensa.wallet.web;

import dev.rensa.fixture.MessageRules;
import java.util.Locale;

class TextsTest extends MessageRules {

    @Override
    protected String text(Locale language, String key, Object... arguments) {
        return PageResource.MESSAGES.text(language, key, arguments);
    }
}
