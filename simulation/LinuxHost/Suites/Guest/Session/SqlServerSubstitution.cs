using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Substitution;
using Exchange = System.Func<object, object?, object?>;

namespace SimGraph.Hosting.Suites.Guest.Session;

// SQL Server cannot run in the simulator, so EF Core gets PostgreSQL in its place. Four parts do that:
//
//   1. PostgresProvider fetches Npgsql in the version that fits the application's EF Core.
//   2. SqlServerPoints makes UseSqlServer call this class, which then loads SimGraph.SqlServerStandIn.
//   3. That assembly translates the options and the model, and reports what it cannot translate.
//   4. In the driver, SubstitutionReview lowers each verdict that may depend on a difference between the two servers.
/// <summary>Connects the process of the tests with the stand-in for SQL Server, and collects its reports.</summary>
/// <param name="session">A session whose process has not started.</param>
/// <param name="owner">Returns the one of the <see cref="CallOwners"/> to which the current work belongs.</param>
internal sealed class SqlServerSubstitution(TestSession session, Func<int?> owner)
{
    private const string Library = "SimGraph.SqlServerStandIn";

    private readonly List<string> _replaced = [];
    private readonly List<OmittedPart> _omitted = [];
    private readonly List<RefusedUse> _refused = [];
    private readonly SessionOverlaps _sessions = new();
    private StandInCalls? _calls;
    private bool _hasFailedCall;

    private HostedProcess Process => session.Process;

    /// <param name="toolFolder">The folder with the assembly of the stand-in.</param>
    public void Attach(string toolFolder)
    {
        var provider = new PostgresProvider(Process.Command.Program, Path.GetDirectoryName(ProgramFrameworks.Runtime)!);
        if (!provider.Applies)
        {
            return;
        }

        if (provider.FindObstacle() is { } obstacle)
        {
            session.Observer.Outside.SqlServerReason = $"it uses SQL Server, for which PostgreSQL cannot stand in, because {obstacle}";
            return;
        }

        Process.Assemblies.Added = [.. Process.Assemblies.Added.Union([Path.Join(toolFolder, $"{Library}.dll"), .. provider.Assemblies])];
        session.Starting += _ => Redirect();
        session.Contribute(result => _replaced is [] ? result : result with
        {
            Substitution = new SubstitutionReport(Process.Command.Program, _replaced)
            {
                Omitted = _omitted,
                Refused = _refused,
                HasFailedCall = _hasFailedCall,
                ContendedTable = _sessions.ContendedTable,
                WrittenTables = _sessions.WrittenTables,
            },
        });
    }

    private void Redirect()
    {
        AppContext.SetData(SqlServerPoints.Begin, new Exchange((options, _) => EnsureLoaded().Begin(options)));
        AppContext.SetData(SqlServerPoints.End, new Exchange((options, _) => EnsureLoaded().End(options)));
        AppContext.SetData(SqlServerPoints.ConnectionString, new Exchange(ConnectionStringFor));
        AppDomain.CurrentDomain.FirstChanceException += (_, raised) =>
        {
            if (SqlServerUse.IsShownBy(raised.Exception))
            {
                AddRefusal("a SqlConnection is opened outside EF Core");
            }
        };
    }

    private string? ConnectionStringFor(object database, object? given) => EnsureLoaded().ConnectionString(database, (string?)given);

    private StandInCalls EnsureLoaded() => _calls ??= Load();

    private StandInCalls Load()
    {
        var create = Caller.Unsimulated(() => Process.Assemblies.LoadFromAssemblyName(new AssemblyName { Name = Library })
            .GetType($"{Library}.EntryPoint", throwOnError: true)!.GetMethod("Create")!
            .CreateDelegate<Func<StandInReports, StandInCalls>>());
        return create(new StandInReports(
            Replaced: OnReplaced,
            Omitted: (name, tables) => _omitted.Add(new OmittedPart(name, tables)),
            Refused: OnRefused,
            Failed: () => _hasFailedCall = true,
            Sent: OnSent,
            Ended: _sessions.OnEnded));
    }

    private void OnSent(object sender, string sql, bool isInTransaction) => Caller.Unsimulated(() =>
    {
        _sessions.OnSent(sender, sql, isInTransaction);
        return true;
    });

    private void OnReplaced(string part)
    {
        if (!_replaced.Contains(part))
        {
            _replaced.Add(part);
        }
    }

    private void OnRefused(string error)
    {
        AddRefusal(error);
        session.Observer.Outside.OnRefused($"it may need a real SQL Server, for which PostgreSQL stands in ({error})");
    }

    // A worker that has failed in the same way since the start says nothing about a trial.
    private void AddRefusal(string error)
    {
        if (owner() is CallOwners.Request or CallOwners.Other || !_refused.Exists(known => known.Error == error))
        {
            _refused.RemoveAll(known => known.Error == error);
            _refused.Add(new RefusedUse(error, Process.Machine.World.Scheduler.Steps));
        }
    }
}
