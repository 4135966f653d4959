package dev.warren.system.admin;

/** The file formats in the help of {@link PricesCommand}. Picocli formats each text, so a percent sign is doubled. */
final class PricesHelp {
    static final String IMPORT = """

            Columns can be in any order, under a header in the first 20 lines. Headings
            such as Item No., Unit price, Valid from, Valid through, Expires, Product
            name and VAT rate are recognized, as are common German and French ones. Sale
            price and Net price are not. Of several columns of names, none is read
            without --name-column.

            Other columns are ignored and listed, but one that looks like dates, prices,
            currencies or tax rates stops the import. With --amount-column, other prices
            do not, and with --tax-column, other rates do not. Name a column without a
            heading by its position, as in --ignore-column '#6'.

            An amount is the price of one unit, including tax. It can have a decimal
            point or comma, and thousands separators. For an amount such as 1,250, the
            currency and the other amounts decide, or it is refused. In a file that is
            separated by commas, put an amount with a comma in quotes.

            The currency can be in its own column, in each amount, or in a heading such
            as Price (EUR). The sign £ means GBP unless --currency names another
            pound. If the sheet mentions a second currency, each row must state its own.

            A tax rate is a percentage with up to four decimals, such as 19, 19,0 or
            8.875%%. A fraction such as 0.19 is refused. Numbers without a percent sign
            need --tax-column if they can be amounts or codes: under a heading that is
            only Tax or VAT, or if all of them are 1, 2 or 3.

            The columns from and until are the first and the last day of a price, such
            as 2027-04-03, 3 Apr 2027 or 03.04.2027, in the years 1900 to 9999. Month
            names must be in English. A date such as 03/04/2027 is read only if other
            dates show which part is the day. If until has an offset, or a time other
            than midnight, the price ends at that instant. An article's periods in one
            currency must not overlap. A row without dates applies at all times, and
            replaces a planned sale only with --remove-missing. To shorten a sale, edit
            an export.

            Titles, section headings, footnotes, totals and rows with only a SKU are
            ignored and printed. A file is refused if such a text limits the period,
            excludes tax or scales the prices. Put the condition into the rows, and
            delete the text. If a SKU has a separate word such as Total, put an
            apostrophe before it, as in 'Total Care, but not for TOTAL-5W30. Do not add
            a total to an exported file, where it can be taken for an article.

            A file can have 5 MB, or 50 MB unpacked. Its visible sheets together can
            have 250,000 rows and 5,000,000 cells, of which 1,000,000 are not empty. The
            prices of one article must fit into 64 KiB of JSON, which is about 500 with
            dates, and fewer with a name and a tax rate.

            CSV is UTF-8, or UTF-16 with a byte order mark, and is separated by commas,
            semicolons, tabs or vertical bars. In Excel, save it as "CSV UTF-8". Save
            .xls and .ods files as .xlsx.

            A workbook is read as it is displayed, so a rounded amount is imported
            rounded, and reported. Tax rates are read exactly. A formula gives its saved
            result, and a merged cell applies to each of its rows. Hidden and filtered
            rows are imported, but hidden sheets are not.

            --dry-run does not compare the file with the list. --remove-others keeps an
            article whose SKU is in an ignored row or in another visible sheet. Run one
            import at a time. If it is interrupted, each article has all its old or all
            its new prices, and you can run it again.""";

    static final String EXPORT = """

            Importing the output with the same --zone changes no price. It has the
            columns name and tax_rate if any price has a name or a rate. A value that a
            spreadsheet could change, such as the SKU 0042, gets an apostrophe in front.
            Leave it there, because the import removes it. The command holds the whole
            list in memory.""";

    private PricesHelp() {}
}
