-- Grants the privileges of a service's two roles: the owner creates tables, and the application reads and writes rows.
-- Run it as a superuser. It is safe to repeat, and also converts a database in which a single role did both:
-- psql --dbname orders -v owner=orders_owner -v application=orders -f deploy/postgres/privileges.sql
--
-- On your own server, first create the two roles and the database of each service. The last line is needed only once:
-- psql -c "create role orders_owner login password 'SECRET'" -c "create role orders login password 'SECRET'"
-- psql -c "create database orders owner orders_owner"
-- psql -c "revoke all on database postgres, template1 from public"
--
-- Give the service the owner in MESSAGING_MIGRATIONS_USERNAME and MESSAGING_MIGRATIONS_PASSWORD, and the application
-- role in DATASOURCES_DEFAULT_USERNAME and DATASOURCES_DEFAULT_PASSWORD. To keep the password of the owner out of the
-- running service, run it once with both roles and MESSAGING_MIGRATIONS_ONLY=true, and then without the owner.
--
-- Run this script again if a service reports MORE_THAN_DML or TABLES_WITHHELD. If MORE_THAN_DML remains, the
-- application role is a superuser, is a member of the owner, or was granted CREATE on the schema. Revoke that yourself.
reassign owned by :"application" to :"owner";
alter database :"DBNAME" owner to :"owner";
revoke all on database :"DBNAME" from public;
grant connect on database :"DBNAME" to :"application";
revoke all on schema public from public;
grant usage, create on schema public to :"owner";
grant usage on schema public to :"application";
grant select, insert, update, delete on all tables in schema public to :"application";
grant usage, select on all sequences in schema public to :"application";
alter default privileges for role :"owner" in schema public grant select, insert, update, delete on tables to :"application";
alter default privileges for role :"owner" in schema public grant usage, select on sequences to :"application";
