using System.Diagnostics;
using SimGraph.Rules.Calls;

namespace SimGraph.Regression.Calls;

/// <summary>Reports the writes that the drivers of PostgreSQL and MySQL trace, after their execution.</summary>
internal static class ServerCommands
{
    /// <param name="wants">Decides in the execution context of a command that begins.</param>
    /// <param name="report">Receives the wanted commands that change rows.</param>
    public static void Subscribe(Func<bool> wants, Action<DriverWrite> report)
    {
        // Another listener may want more commands than this one.
        const string Wanted = "SimGraph.Wanted";
#pragma warning disable CA2000 // It listens until the process ends.
        ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = static source => source.Name is "Npgsql" or "MySqlConnector" or "connector-net",
            Sample = (ref _) => wants() ? ActivitySamplingResult.AllData : ActivitySamplingResult.None,
            ActivityStarted = activity => activity.SetCustomProperty(Wanted, wants() ? Wanted : null),
            ActivityStopped = activity =>
            {
                if (activity.GetCustomProperty(Wanted) is not null && Changes(TagOf(activity, "db.query.text", "db.statement")))
                {
                    report(new DriverWrite(TagOf(activity, "db.namespace", "db.name") ?? activity.Source.Name, IsFile: false));
                }
            },
        });
#pragma warning restore CA2000
    }

    private static bool Changes(string? sql) => sql is not null && Array.Exists(SqlStatement.AllIn(sql), static one => one.Facts.Changes);

    private static string? TagOf(Activity activity, string name, string formerName) =>
        (activity.GetTagItem(name) ?? activity.GetTagItem(formerName)) as string;
}
