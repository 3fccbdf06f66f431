/// What the histories of wallet and explorer share: the postings of a block, periods in a time zone, and tables for
/// spreadsheets.
///
/// A period includes its start and excludes its end. Consecutive periods therefore share no payment, and the closing
/// balance of one is the opening balance of the next.
@NullMarked
package dev.rensa.service.books;

import org.jspecify.annotations.NullMarked;
