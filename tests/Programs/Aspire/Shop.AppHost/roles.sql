create role auditor;
