using SimGraph.Hosting.Guest.Sqlite;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Guest.Verdicts;

/// <summary>
/// Recognizes the errors of database clients that a fault can cause. Violated constraints, deadlocks and serialization failures also occur
/// in a healthy system, so no fault explains those.
/// </summary>
internal static class DatabaseErrors
{
    // SQLSTATE prefixes: connection, resources, operator intervention, system error, and a write that reaches a replica.
    private static readonly string[] States = ["08", "53", "57", "58", "25006"];

    public static bool FitsFault(Exception exception) =>
        HasStateOfFault(exception) || SqliteClient.FitsFault(exception) || Preset.All.Any(preset => preset.FitsFault(exception));

    private static bool HasStateOfFault(Exception exception) => Members.Is(exception, "System.Data.Common.DbException")
        && Members.Read(exception, "SqlState") is string state
        && Array.Exists(States, prefix => state.StartsWith(prefix, StringComparison.Ordinal));
}
