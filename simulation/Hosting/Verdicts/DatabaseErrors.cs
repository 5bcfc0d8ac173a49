namespace SimGraph.Hosting.Verdicts;

/// <summary>
/// Recognizes the errors of database clients that a fault can cause. Violated constraints, deadlocks and serialization failures also occur
/// in a healthy system, so no fault explains those.
/// </summary>
internal static class DatabaseErrors
{
    // SQLSTATE prefixes: connection, resources, operator intervention, system error, and a write that reaches a replica.
    private static readonly string[] States = ["08", "53", "57", "58", "25006"];

    // A Redis server that is restarting, cannot write to its disk, or is not a reachable primary.
    private static readonly string[] RedisReplies = ["LOADING", "MISCONF", "READONLY", "MASTERDOWN", "CLUSTERDOWN", "NOREPLICAS"];

    public static bool FitsFault(Exception exception)
    {
        // A slow disk makes the owner of a lock keep it until other connections time out. SQLite reports a failed read as corruption.
        const int Busy = 5, Locked = 6, InputOutput = 10, Corrupt = 11, Full = 13, CannotOpen = 14;
        if (Members.Is(exception, "System.Data.Common.DbException"))
        {
            return Members.Read(exception, "SqliteErrorCode") is int code
                ? code is Busy or Locked or InputOutput or Corrupt or Full or CannotOpen
                : Members.Read(exception, "SqlState") is string state ? StartsWithAny(state, States)
                : exception.GetType().FullName == "Npgsql.NpgsqlException";
        }

        return Members.Is(exception, "StackExchange.Redis.RedisConnectionException")
            || (Members.Is(exception, "StackExchange.Redis.RedisServerException") && StartsWithAny(exception.Message, RedisReplies));
    }

    private static bool StartsWithAny(string text, string[] prefixes) =>
        Array.Exists(prefixes, prefix => text.StartsWith(prefix, StringComparison.Ordinal));
}
