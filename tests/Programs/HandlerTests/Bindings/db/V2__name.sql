ALTER TABLE drafts RENAME TO sales;
