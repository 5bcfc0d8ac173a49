using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Sqlite;

/// <summary>What verdicts need to know about Microsoft.Data.Sqlite.</summary>
internal static class SqliteClient
{
    /// <summary>The type whose timer closes unused connections.</summary>
    public const string ConnectionPool = "Microsoft.Data.Sqlite.SqliteConnectionFactory";

    private const int Busy = 5, Locked = 6, InputOutput = 10, Corrupt = 11, Full = 13, CannotOpen = 14;

    // A slow disk makes the owner of a lock keep it until other connections time out. SQLite reports a failed read as corruption.
    public static bool FitsFault(Exception exception) =>
        Members.Read(exception, "SqliteErrorCode") is Busy or Locked or InputOutput or Corrupt or Full or CannotOpen;
}
