using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Faults;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Applications;

// This class stands where a test framework does for a test assembly. Its fixture is the application, which SimGraph.WebRunner starts with
// a WebApplicationFactory, and each test sends the requests of one file. So the rest of the simulator sees an ordinary integration test.
/// <summary>Runs the tests of an <see cref="HttpSuite"/>, or searches for them.</summary>
internal sealed class HttpEngine
{
    private static readonly string[] Runner = ["SimGraph.WebRunner", "Microsoft.AspNetCore.Mvc.Testing", WebHooks.TestHost];

    private readonly TestSession _session;
    private readonly HttpSuite _suite;
    private readonly List<(string Name, string Text)> _mail = [];
    private readonly List<string> _replaced = [];
    private readonly List<Route> _sequence = [];
    private readonly List<(Route, int)> _answers = [];
    private readonly Func<bool> _isOutOfTime;
    private HttpReport _report = new();
    private ObservedProcess _observed = null!;
    private RouteSearch? _search;

    /// <param name="session">A session whose process has not started.</param>
    /// <param name="suite">The files.</param>
    /// <param name="toolFolder">The folder with the assemblies of the runner.</param>
    public HttpEngine(TestSession session, HttpSuite suite, string toolFolder)
    {
        (_session, _suite) = (session, suite);
        _isOutOfTime = session.Run.Generation?.Limit?.Watch() ?? (static () => false);
        session.Engine = Execute;
        session.Process.Assemblies.Added = Array.ConvertAll(Runner, name => Path.Join(toolFolder, $"{name}.dll"));
        session.Observer.Outside.RedirectsNames = true;
    }

    /// <summary>See <see cref="HostedApplication.SettingsFiles"/>.</summary>
    public IEnumerable<string> SettingsFiles { get; init; } = [];

    // The process has the settings of the application, which may switch the default resolver off.
    private static JsonSerializerOptions Json => new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    private bool IsSearch => _session.Run.IsSearch;

    public void Attach(ObservedProcess process)
    {
        _observed = process;
        _session.Contribute(result => result with
        {
            Found = _session.Run.Tests is [] ? [.. _suite.Tests()] : [],
            IsHarmless = result.IsHarmless || result.Verdict == TestVerdict.ServerError,
            Report = IsSearch && result.Report is ObserveReport all ? all with { Requests = [] } : result.Report,
            Http = _report with { Sequence = _sequence, Answers = _answers, Replaced = _replaced, Generated = _search?.Result() },
        });

        // Each file begins with an empty database, so no two share a run.
        _session.HasServers = static () => false;
    }

    // A first pass in the search always has a budget of steps, so that one expensive route cannot delay all others.
    private static TrialSearchOptions OptionsOf(GenerationJob job, RouteShape[] shapes) => new()
    {
        HasDeadline = true,
        IsWanted = job.IsWanted,
        InPackages = [.. from shape in shapes where shape.IsInPackage select Route.OfHttp(shape.Method, shape.Pattern)],
        AcceptedTables = job.AcceptedTables,
        Shortcuts = job.Shortcuts,
    };

    private void Execute(Assembly application)
    {
        if (_session.Run.Tests is [])
        {
            return;
        }

        ApplicationControl control = Create(application);
        _observed.Opening += control.OnOpening;
        if (!TryStart(control))
        {
            return;
        }

        _observed.Calls.Owner.Value = CallWatch.Unobserved;
        _observed.Rows.Mark();
        foreach (TestMethod test in _session.Run.Tests)
        {
            _session.Begin(test);
            Action<ApplicationControl, TestMethod> execute = IsSearch ? Search : Play;
            execute(control, test);
            _session.End(test);
        }

        _observed.Rows.Close();
        control.Stop();
    }

    private ApplicationControl Create(Assembly application)
    {
        HostedProcess process = _session.Process;
        string? profile = Environment.GetEnvironmentVariable(LaunchProfile.Variable);
        KeyValuePair<string, string>[] variables =
            Caller.Unsimulated(() => LaunchProfile.VariablesOf(LaunchProfile.PathIn(process.Command.WorkingFolder), profile).ToArray());
        foreach ((string name, string value) in variables)
        {
            Environment.SetEnvironmentVariable(name, Environment.GetEnvironmentVariable(name) ?? value);
        }

        Assembly[] own = !IsSearch ? [] : Caller.Unsimulated(() => OwnAssemblies.Of(process.Command.Program).Select(Load).ToArray());
        var create = Caller.Unsimulated(() => Load(Runner[0]).GetType("SimGraph.WebRunner.EntryPoint", throwOnError: true)!
            .GetMethod("Create")!.CreateDelegate<Func<ApplicationSetup, ApplicationControl>>());
        own = [application, .. own.Where(one => one != application)];
        return create(new ApplicationSetup(own)
        {
            IsSearch = IsSearch,
            CreatesOwnSchema = _suite.CreatesOwnSchema,
            SqlScripts = [.. _suite.SqlScripts],
            WithheldSettings = [.. _suite.WithheldSettings],
            Replaced = OnReplaced,
            Mailed = (name, text) => _mail.Add((name, text)),
            PrepareDatabase = _observed.Rows.Prepare,
        });

        Assembly Load(string name) => process.Assemblies.LoadFromAssemblyName(new AssemblyName { Name = name });
    }

    private void OnReplaced(string part)
    {
        if (!_replaced.Contains(part))
        {
            _replaced.Add(part);
        }
    }

    private bool TryStart(ApplicationControl control)
    {
        try
        {
            control.Start();
            _report = _report with { HasStarted = true };
        }
#pragma warning disable CA1031 // The application may throw anything.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            // A Main that catches and logs its exception only ends early.
            TestFailure failure = Caller.Unsimulated(() => TestFailureText.Of(exception, omitsPackages: true));
            bool isOfFactory = failure.Frames is [] && exception is InvalidOperationException or ObjectDisposedException;
            _session.Report(TestVerdict.Failed, isOfFactory && _observed.Errors.Of(owner: 0) is { } caught
                ? new(caught.Signature, caught.Text)
                : failure);
        }

        ReportSettings(control);
        return _report.HasStarted;
    }

    private void ReportSettings(ApplicationControl control) => _report = _report with
    {
        MissingSettings = control.MissingSettings(),
        SuspectSettings = control.SuspectSettings(_report.HasStarted),
    };

    private void Search(ApplicationControl control, TestMethod test)
    {
        string routes = control.DescribeRoutes();
        var application = new HostedApplication(_observed, control, _mail)
        {
            IsSearched = true,
            WaitsForRateLimit = true,
            SettingsFiles = SettingsFiles,
        };
        GenerationJob job = _session.Run.Generation!;
        CapturedProgram program = Caller.CaptureProgram();
        Caller.Unsimulated(() =>
        {
            RouteShape[] shapes = JsonSerializer.Deserialize<RouteShape[]>(routes, Json)!;
            var runner = new SequenceRunner(application, _suite.Environment) { IsOutOfTime = _isOutOfTime };
            var firstPasses = new FirstPasses(runner, OptionsOf(job, shapes), application.Screen)
            {
                Screened = [.. job.Screened],
                Pauses = job.Pauses,
                RunsTrials = job.RunsFirstPasses,
                HostStart = _observed.Requests.Report(_observed.Calls).Requests,

                // Only a whole search shows whether a supplied connection string is needed.
                MayPause = () => program.Run(() => control.SuspectSettings(_report.HasStarted)) is [],
            };
            _search = new RouteSearch(shapes, job.Omitted, runner, firstPasses);
            _search.Run(_suite.Kept.Except(job.Omitted));
            return _search;
        });
        ReportSettings(control);
        _session.Abandon();
    }

    private void Play(ApplicationControl control, TestMethod test)
    {
        GeneratedFile? generated = _suite.FileOf(test);
        var application =
            new HostedApplication(_observed, control, _mail) { Answered = OnAnswer, WaitsForRateLimit = generated is not null };
        string[] problems = Caller.Unsimulated<string[]>(() =>
        {
            var player = new HttpPlayer(application, _suite.Environment);
            List<Exchange> sent = player.Play(generated is null ? test.Method : $"{generated.Name}.http", generated?.Text);
            return [.. player.Problems, .. from one in sent where !one.IsSuccess select $"{one.Place}: {one.Route} {one.Describe()}"];
        });
        _report = _report with { Subject = generated?.Route, Problems = problems, SuspectSettings = [] };
        bool hasSent = _answers is not [];
        _session.Report(hasSent ? TestVerdict.Passed : TestVerdict.Skipped, string.Empty, hasSent ? string.Empty : "It sends no request.");
    }

    private void OnAnswer(Exchange exchange)
    {
        _answers.Add((exchange.Route, exchange.Status));
        _report = _report with { ChangedColumns = [.. _report.ChangedColumns, exchange.ChangedColumns] };
        if (_report.Crashed is not null)
        {
            return;
        }

        if (!exchange.IsServerError || _session.Run.Job is RequestJob)
        {
            _sequence.Add(exchange.Route);
            return;
        }

        _report = _report with { Crashed = exchange.Route };
        var failure = new TestFailure($"{exchange.Route} {exchange.Error?.Signature}", exchange.Error?.Text ?? exchange.Refusal);
        _session.Report(TestVerdict.ServerError, failure with { Frames = exchange.Error?.Frames ?? [] });
    }
}
