using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Regressions;

// RealTimeView decides whether the package can show a trial. This class selects such a trial for a finding, and writes the call of the
// package: around the user's own test (see CompiledTests), or for an .http file.
/// <summary>Writes the regression tests for the findings of one assembly.</summary>
/// <param name="assembly">The path of the tests, or of the web application.</param>
/// <param name="files">Null unless the tests are <c>.http</c> files.</param>
internal sealed partial class TestPrinter(string assembly, HttpSuite? files)
{
    private const string Disposable = "DisposableDatabase = true";

    private readonly HashSet<string> _names = [];

    [GeneratedRegex(@"[:=][^/]*\}|[^A-Za-z0-9]")]
    private static partial Regex ConstraintOrSeparator { get; }

    /// <summary>Returns null for a failure without faults, which its own test shows.</summary>
    /// <param name="run">The run of a finding.</param>
    /// <param name="result">Its result.</param>
    /// <param name="others">Further trials of its requests. They are enumerated only if the run itself yields no test.</param>
    public PrintedTest? Print(TestRun run, TestRunResult result, IEnumerable<FailedTrial> others)
    {
        if (result.Finding is not { } shown)
        {
            return ObstacleOf(run, result) is { } obstacle ? PrintedTest.None(obstacle) : null;
        }

        bool needsSqlite = result.Substitution is not null;
        PrintedTest own = Of(new FailedTrial([.. run.Tests.Select(static test => test.Name)], shown));
        return own.Code is not null ? own
            : others.Where(other => other.Finding.Verdict.Cause == shown.Verdict.Cause).Select(Of)
                .FirstOrDefault(static test => test.Code is not null, own);

        PrintedTest Of(FailedTrial trial) => new RealTimeView(trial.Finding, shown.Verdict) switch
        {
            { Obstacle: { } obstacle } => PrintedTest.None(obstacle),
            _ when needsSqlite && ObstacleOfSqlite(trial.Finding.Result, shown.Verdict) is { } obstacle => PrintedTest.None(obstacle),
            var view when files is null => AroundTests(trial, view, SecretValues.None.WithFiles(result.SecretFiles)),
            var view => AroundFile(trial, view, files, needsSqlite),
        };
    }

    private static string? ObstacleOf(TestRun run, TestRunResult result) => run switch
    {
        { Target: not null } => "it needs a certain order of threads, which only the simulator controls",
        { Faults: not [] } => "its fault is between processes, and the package tries only requests to a TestServer",
        _ when result.Verdict == TestVerdict.ServerError => "its request fails without any fault, as its .http file shows",
        _ => null,
    };

    private static string Initializer(string label, params string?[] members) =>
        members.OfType<string>().ToArray() is [_, ..] given ? $", {label}new() {{ {string.Join(", ", given)} }}" : string.Empty;

    private static string OptionsOf(RealTimeView view, bool isDisposable) => Initializer(
        string.Empty,
        isDisposable ? Disposable : null,
        view.Partner is { } partner ? $"OverlapsWith = {CSharpText.NameLiteral($"{partner.Route}")}" : null,
        view.FailOn is { } rule ? $"FailOn = [{CSharpText.NameLiteral(rule)}]" : null);

    private static string SetupOf(HttpSuite suite, bool needsSqlite)
    {
        string scripts = string.Join(", ", suite.SqlScripts.Select(CSharpText.NameLiteral));
        string settings = string.Join(", ", suite.WithheldSettings.Select(static key => $"[{CSharpText.NameLiteral(key)}] = null"));
        return Initializer(
            "setup: ",
            needsSqlite ? "UseSqlite = true" : null,
            suite.Environment is { } name ? $"HttpEnvironment = {CSharpText.NameLiteral(name)}" : null,
            scripts is [] ? null : $"SqlScripts = [{scripts}]",
            settings is [] ? null : $"Settings = {{ {settings} }}");
    }

    private static (string Path, bool IsGenerated) FileOf(string test)
    {
        string[] parts = test.Split('.', 2);
        return HttpSuite.IsGenerated(new TestMethod(parts[0], parts[1])) ? ($"{parts[1]}.http", true) : (parts[1], false);
    }

    // The package has no scratch database for SQL Server. SQLite shows the same trial unless that depends on the server or its provider.
    private string? ObstacleOfSqlite(TrialResult trial, RequestVerdict shown)
    {
        IReadOnlyList<ObservedCall> calls = trial.First.Calls;
        ObservedCall? faulted = trial.First.FaultedCall;
        bool isRepeated = calls.SkipWhile(static call => call.Fault is null).Skip(1).Any(call => call.Name == faulted!.Name);
        return trial.Trial.Kind switch
        {
            _ when files is null => "its test selects SQL Server itself, and SQLite can replace that only for an .http file",
            _ when files.SqlScripts is not [] => "its scripts are for SQL Server, and a test would run on SQLite",
            _ when shown is { IsError: false, Doubts: [] } =>
                "it is only a warning, which PostgreSQL may have caused in place of SQL Server",
            OverlapTrial when calls.Any(static call => call is { Fault: not null, IsInTransaction: true }) =>
                "it needs an overlap inside a transaction, which SQLite in place of SQL Server prevents",
            CallFailureTrial when isRepeated => "the failed call is repeated, which SQLite in place of SQL Server may not do",
            _ => null,
        };
    }

    private PrintedTest AroundTests(FailedTrial trial, RealTimeView view, SecretValues secrets)
    {
        try
        {
            using var compiled = new CompiledTests(assembly);
            return AroundTests(compiled, trial, view, secrets);
        }
        catch (Exception failure) when (failure is IOException or BadImageFormatException)
        {
            // For example, an attribute needs an assembly of ASP.NET Core. That must not cost the report.
            return PrintedTest.None($"the declaration of {trial.Tests[^1]} cannot be read ({failure.Message})");
        }
    }

    private PrintedTest AroundTests(CompiledTests compiled, FailedTrial trial, RealTimeView view, SecretValues secrets)
    {
        string home = CompiledTests.ClassOf(trial.Tests[^1]);
        string[] needed = [.. trial.Tests.Union(view.Partner?.Origin?.Tests.TakeLast(1) ?? [])];
        string[] local = Array.FindAll(needed, test => CompiledTests.ClassOf(test) == home);
        var wrapper = new TestWrapper(compiled, local, trial.Tests[^1], secrets);
        if (wrapper.Obstacle is { } obstacle)
        {
            return PrintedTest.None(obstacle);
        }

        PrintedTest printed = wrapper.Write(
            TakeName(trial.Finding, compiled.MembersOf(home)),
            CSharpText.NameLiteral($"{trial.Finding.Plan.Route}"),
            OptionsOf(view, view.Lifetime == DatabaseLifetime.Temporary));
        IEnumerable<string> additions = needed.Except(local).Select(test => trial.Tests.Contains(test)
            ? $"Begin its delegate by creating the rows that {test} leaves."
            : $"Extend its delegate to send {view.Partner!.Route} to the same host, as {test} does.");
        string[] database = view.Lifetime != DatabaseLifetime.Unknown ? []
            : [$"It rewrites rows, so give it a database whose data you can lose, and declare that with the option {Disposable}."];
        string place = $"Paste it into {home.Replace('+', '.')}.";
        return printed with { Instructions = [place, .. printed.Instructions, .. additions, .. database] };
    }

    private PrintedTest AroundFile(FailedTrial trial, RealTimeView view, HttpSuite suite, bool needsSqlite)
    {
        if (view.Calls.FirstOrDefault(static call => !call.Protocol.IsSql) is { } outside)
        {
            return PrintedTest.None($"the request also uses {outside.Protocol.Name}, and the test of an .http file gets only a database");
        }

        string application = Path.GetFileNameWithoutExtension(assembly);
        (string file, bool isGenerated) = FileOf(trial.Tests[^1]);
        List<string> instructions = [$"Paste it into a test project that references {application} and Microsoft.AspNetCore.Mvc.Testing."];
        if (view.Partner is { Origin.Tests: [.., var sender] } partner && sender != trial.Tests[^1])
        {
            instructions.Add($"Append the request {partner.Route} of {FileOf(sender).Path} to {file}, with those that prepare it.");
        }

        if (needsSqlite)
        {
            instructions.Add("Add the package Microsoft.EntityFrameworkCore.Sqlite, in the application's version of EF Core.");
            instructions.Add("It needs AddDbContext, gets no rows from migrations, and cannot use a TransactionScope.");
            instructions.Add("SQLite replaces SQL Server, and hides overlaps of transactions. So check a repair with simgraph repro too.");
        }
        else if (view.Calls.Any(static call => call.Protocol != CallProtocol.Sqlite))
        {
            instructions.Add("Set SIMGRAPH_DATABASE_SERVER to the connection string of a server where it may create a scratch database.");
        }

        string arguments = string.Join(", ", new[] { $"{trial.Finding.Plan.Route}", application, file }.Select(CSharpText.NameLiteral));
        return new PrintedTest
        {
            Code = $"[Xunit.Fact] public System.Threading.Tasks.Task {TakeName(trial.Finding, [])}() => "
                + $"{PrintedTest.Package}.HttpTrials.RunAsync({arguments}{OptionsOf(view, isDisposable: false)}"
                + $"{SetupOf(suite, needsSqlite)}); {PrintedTest.Warning}",
            Instructions = instructions,
            GeneratedFile = isGenerated ? file : null,
        };
    }

    /// <summary>Returns a name such as <c>Post_orders_id_avoids_lost_update</c>, which no member and no other finding has.</summary>
    private string TakeName(RequestFinding finding, string[] members)
    {
        IEnumerable<string> words =
            ConstraintOrSeparator.Split($"{finding.Plan.Route} avoids {finding.Verdict.Rule.Name}").Where(static word => word is not []);
        string name = string.Concat(string.Join('_', words)
            .Select(static (letter, index) => index == 0 ? letter : char.ToLowerInvariant(letter)));
        return Enumerable.Range(2, _names.Count + members.Length).Select(number => $"{name}_{number}").Prepend(name)
            .Except(members).First(_names.Add);
    }
}
