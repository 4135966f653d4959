-- The message as it was before an operator first edited it. It shares the row, so that both are deleted together.
alter table dead_letters
    add column original_message_id text,
    add column original_type       text,
    add column original_properties bytea,
    add column original_body       bytea;
