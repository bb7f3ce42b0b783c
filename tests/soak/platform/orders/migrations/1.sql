CREATE TABLE customers (id int PRIMARY KEY, name varchar(100), email varchar(100))
CREATE TABLE orders (id int PRIMARY KEY, customer int, total int, note varchar(1000))
CREATE INDEX orders_customer ON orders (customer)
