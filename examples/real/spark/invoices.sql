CREATE TABLE invoices (id text, cents bigint);
CREATE TABLE batches (id bigint PRIMARY KEY);
