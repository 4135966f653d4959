-- The provider's ID of the refund that a notification is about, which tells two refunds of the same amount apart.
alter table notifications add column refund_reference text;
