# A payment deletes the cache entry before its commit, instead of storing the new version after it. See Api/Program.cs.
services:
  api:
    environment:
      BUG: stale-cache
