-- These emails waited for an event with the address. Each attempt now asks user-service, so they are due at once.
update notifications set status = 'SENDING', attempts = 0, deadline = now()
where status = 'WAITING_FOR_ADDRESS' and channel = 'EMAIL';
