begin;
create table orders (id serial primary key, request_key text unique, item int not null);
create table outbox (order_id int primary key references orders, is_sent boolean not null default false);
create table statistics as select 0 as orders;
commit;
