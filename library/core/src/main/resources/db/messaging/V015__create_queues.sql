-- The queues that any instance of a service has consumed and that still exist. AMQP cannot list queues, so without this
-- table a release would not know which ones an earlier release has left behind.
create table warren_queues (
    service text not null,
    queue   text not null,
    primary key (service, queue)
);
