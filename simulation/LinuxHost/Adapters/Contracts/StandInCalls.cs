namespace SimGraph.Hosting.Contracts;

/// <summary>The calls with which the stand-in for SQL Server redirects EF Core.</summary>
/// <param name="Begin">Exchanges the builder of options at the entry of <c>UseSqlServer</c>.</param>
/// <param name="End">Exchanges it again at the exit.</param>
/// <param name="ConnectionString">Receives the arguments of <c>SetConnectionString</c>, and returns the string to use.</param>
internal sealed record StandInCalls(Func<object, object> Begin, Func<object, object> End, Func<object, string?, string?> ConnectionString);

/// <summary>Receives what the stand-in observes. A session is a connection, or the transaction of a <c>TransactionScope</c>.</summary>
/// <param name="Replaced">Receives a phrase for each thing that the stand-in replaces.</param>
/// <param name="Omitted">Receives a phrase for each missing part of the schema, with the tables whose rows it may have guarded.</param>
/// <param name="Refused">Receives the error of each operation that needs SQL Server.</param>
/// <param name="Failed">Is called for every exception of Npgsql.</param>
/// <param name="Sent">Receives a session, its next SQL, and whether that is in a transaction.</param>
/// <param name="Ended">Receives a session that holds no more locks.</param>
internal sealed record StandInReports(
    Action<string> Replaced, Action<string, string[]> Omitted, Action<string> Refused, Action Failed,
    Action<object, string, bool> Sent, Action<object> Ended);
