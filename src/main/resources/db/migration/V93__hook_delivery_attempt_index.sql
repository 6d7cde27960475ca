-- A webhook that answers "not yet" for days has thousands of deliveries, and each new one needs the highest attempt number.
drop index hook_delivery_by_message;
create index hook_delivery_by_message on hook_delivery (message, receiver, attempt);
