-- Whether the request had no credit limit. Null in earlier rows, whose hash does not tell that from a limit of EUR 0.00.
alter table registrations add column unlimited boolean;
