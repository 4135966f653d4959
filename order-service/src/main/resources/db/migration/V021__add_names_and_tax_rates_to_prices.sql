-- Both are null if they are unknown. The rate is a fraction, such as 0.19.
alter table prices add column name text, add column tax_rate text;
