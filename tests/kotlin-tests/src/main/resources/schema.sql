create table if not exists price (sku varchar(20) primary key, cents int);
