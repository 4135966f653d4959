-- details is JSON with the order's lines, reference and locale, the ID of its delivery address, and a shipment.
alter table notifications add column details text,
    drop constraint notifications_template_check,
    add constraint notifications_template_check check (template in (
        'ORDER_CONFIRMED', 'ORDER_CANCELLED', 'PAYMENT_SETTLING', 'REFUND_SUCCEEDED', 'REFUND_FAILED',
        'ORDER_SHIPPED')) not valid;
