package io.aplomb.vip.keepalived.keyword;

import io.aplomb.base.KeywordRows;
import io.aplomb.base.config.Status;

/**
 * Row of the keyword table.
 *
 * @param note the reason for the status or an alternative to use; may be empty
 */
public record Keyword(Scope scope, String name, Status status, String note)
        implements KeywordRows.Row<Scope> {}
