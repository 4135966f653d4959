-- An order may have several mails of a template: one for each refund, and copies that support has had sent.
alter table notifications add column serial bigint not null default 0,
    drop constraint notifications_template_check,
    add constraint notifications_template_check check (template in (
        'ORDER_CONFIRMED', 'ORDER_CANCELLED', 'PAYMENT_SETTLING', 'REFUND_SUCCEEDED', 'REFUND_FAILED')) not valid;
