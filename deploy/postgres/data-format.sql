-- Prints the data format of a shop, which decides its upgrade steps. It only reads, and works on every release:
-- psql --dbname orders -f deploy/postgres/data-format.sql
--
-- The database orders stands for the shop, because order-service is upgraded last. An unfinished upgrade can show a
-- format in between. A row has the last migration of the library and of order-service in its format. The latter is
-- named in full, because a fork may have used its number. The first row is the format of this checkout.
with formats (format, library, orders) as (values
    ('18',       25, 'V025__record_whether_orders_predate_backend_only.sql'),
    ('17',       22, 'V025__record_whether_orders_predate_backend_only.sql'),
    ('16',       22, 'V023__index_orders_by_state.sql'),
    ('15',       22, 'V018__create_restores.sql'),
    ('14',       19, 'V018__create_restores.sql'),
    ('12 or 13', 19, 'V016__validate_approvals_of_orders.sql'),
    ('11',       19, 'V012__index_orders_by_fulfillment.sql'),
    ('10',       18, 'V011__add_cancelled_by_staff_to_orders.sql'),
    ('8',        15, 'V011__add_cancelled_by_staff_to_orders.sql'),
    ('6',        12, 'V010__validate_totals_of_orders.sql'),
    ('5',         9, 'V010__validate_totals_of_orders.sql'),
    ('2',         7, 'V008__index_orders_for_support.sql'),
    ('1',         6, 'V005__add_step_to_orders.sql')
), stored (library, orders) as (
    select (select max(version::int) from messaging_schema_history where success),
           (select max(split_part(version, '.', 1)::int) from service_schema_history where success)
), known (library, orders) as (
    select max(library), max(substr(orders, 2, 3)::int) from formats
)
select format || case when stored.library > known.library or stored.orders > known.orders then ' or newer' else '' end
    as format
from formats, stored, known
where formats.library <= stored.library
    and formats.orders in (select script from service_schema_history where success)
order by formats.library desc, formats.orders desc
limit 1;
