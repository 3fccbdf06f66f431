/// What the pages of wallet and explorer share: their texts, and the choice of language and theme. The shared styles,
/// scripts and templates are in `src/pages`.
///
/// **Texts stand in one file per language.** Qute's own message bundles need a Java method for each text. A text with
/// parameters is a small Qute template and no `MessageFormat` pattern, so apostrophes and numbers have no special
/// rules. The build does not check keys; the `TextsTest` of each service does.
@NullMarked
package dev.rensa.service.page;

import org.jspecify.annotations.NullMarked;
