-- The cleanup would otherwise read the whole table every minute.
create index concurrently if not exists simulated_provider_failures_by_time on simulated_provider_failures (last_at);
