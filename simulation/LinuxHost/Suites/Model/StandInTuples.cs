// The guest and SimGraph.SqlServerStandIn both compile this file, for the reason that WebTuples.cs gives.

// Replaced receives a phrase for each thing that the stand-in replaces. Omitted receives a phrase for each part of the schema that is
// missing, with the tables whose rows that part may have guarded. Refused receives the error of each operation that needs SQL Server.
// Failed is called for every exception of Npgsql. Sent receives a session, its next SQL, and whether that is in a transaction. Ended
// receives a session that holds no more locks. A session is a connection, or the transaction of a TransactionScope.
global using StandInReports = (
    System.Action<string> Replaced, System.Action<string, string[]> Omitted, System.Action<string> Refused, System.Action Failed,
    System.Action<object, string, bool> Sent, System.Action<object> Ended);

// Begin and End exchange the builder of options at the entry and the exit of UseSqlServer. ConnectionString receives the arguments of
// SetConnectionString, and returns its second one.
global using StandInCalls = (
    System.Func<object, object> Begin, System.Func<object, object> End, System.Func<object, string?, string?> ConnectionString);
