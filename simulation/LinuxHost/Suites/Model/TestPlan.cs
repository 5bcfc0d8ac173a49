using System.Text.Json.Serialization;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>The plan of a hosted run whose workload is an assembly of tests.</summary>
internal sealed record TestPlan : HostedPlan
{
    public const string MachineName = "test";

    /// <summary>The port of the simulated container engine.</summary>
    public const int EnginePort = 2375;

    // A test that computes for this long without waiting is listed as not simulated, and so is one whose run takes twice as much CPU time.
    // ApplicationTimeout is for tests with containers, Aspire or --compose, and for the first runs and the trials of --faults.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ApplicationTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan SearchTimeout = TimeSpan.FromMinutes(10);

    // Testcontainers uses the first.
    private static readonly string[] EngineClients = ["Docker.DotNet.dll", "Aspire.Hosting.Testing.dll"];

    /// <summary>The tests that run in place of the <c>Main</c> of the workload. Listings omit it.</summary>
    [JsonInclude]
    internal TestRun Test { get; init; } = new([], TestRun.QuietSeed);

    /// <summary>Where the assembly of <see cref="Test"/> comes from; null in older recordings. Listings omit it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal TestSource? Source { get; init; }

    /// <summary>Null unless the workload is a web application, whose tests are <c>.http</c> files. Listings omit it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal HttpSuite? Http { get; init; }

    /// <summary>Only the recording of a finding of tests has it. Listings omit it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal FindingContext? Context { get; init; }

    /// <summary>In a recording, the digests of the images that tests have started, by their names. Listings omit it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, string>? ContainerImages { get; init; }

    /// <summary>Where the threads of <see cref="Test"/> are interrupted; null if its seed decides.</summary>
    public IReadOnlyList<Interruption>? Interruptions { get; init; }

    internal override bool ReplacesMain => true;

    internal override bool ShowsRealPaths => Test.SeesRealPaths;

    internal override bool IsShort => Test.Tests.Count == 1;

    internal override bool SurveysCalls => ListsCalls || Test.ListsCalls;

    internal override bool HasRaceDetector => FindsRaces && !Test.IsSearch;

    internal override IReadOnlyList<string> WatchedAccesses =>
        Test.Steering is { } steering ? [steering.Place, steering.Other] : base.WatchedAccesses;

    /// <summary>The workload that runs the tests of an assembly.</summary>
    public static HostedService ServiceOf(string assembly) =>
        new(MachineName, new HostedProgram(assembly) { WorkingFolder = Path.GetDirectoryName(assembly) });

    /// <summary>Returns the plan that lists the tests of a system's workload. The plans of all other runs derive from it.</summary>
    /// <exception cref="UsageException">The system is invalid.</exception>
    public static TestPlan Of(HostedSystem system)
    {
        var options = new TestPlan { Folder = Environment.CurrentDirectory, RunTimeout = DefaultTimeout, FindsRaces = true };
        var rules = new SystemRules { HasContainers = false, EndsWithWorkload = true };
        return (TestPlan)SystemPlan.Of(system with { Rules = rules }, options) with { ChecksLeaks = false };
    }

    /// <summary>Returns the case of a run.</summary>
    /// <param name="plan">The plan of any run of the same system.</param>
    /// <param name="run">The run.</param>
    public static FailingCase CaseOf(TestPlan plan, TestRun run) => FailingCase.Of(run.Seed, TestEnvironment.Of(run).ApplyTo(plan) with
    {
        Test = run with { Faults = [], Interruptions = null },
        Faults = run.Faults,
        Interruptions = run.Interruptions,
        RunTimeout = TimeoutOf(plan, run),
    });

    public static TestRun RunOf(TestPlan plan) => plan.Test with { Faults = plan.Faults, Interruptions = plan.Interruptions };

    /// <summary>Whether the tests have a library that starts containers.</summary>
    public static bool MayStartContainers(TestPlan plan) => plan.WorkloadPath() is { } assembly
        && Array.Exists(EngineClients, client => File.Exists(Path.Join(Path.GetDirectoryName(assembly), client)));

    public override HostedPlan Hide(SecretValues secrets)
    {
        if (Test.Job is not RequestJob { Plan: var requests } job)
        {
            return this;
        }

        requests = requests with { Partners = [.. requests.Partners.Select(static partner => partner.WithoutContent())] };
        return this with { Test = (Test with { Job = job with { Plan = requests } }).Hide(secrets) };
    }

    // A run with requests includes the start of its application. With all migrations, that can take a minute in a new process.
    // So can the start of servers such as MySQL.
    private static TimeSpan TimeoutOf(TestPlan plan, TestRun run)
    {
        if (run.IsSearch)
        {
            return SearchTimeout;
        }

        bool startsApplication = run.Job is not null || plan.Http is not null;
        return startsApplication || MayStartServers(plan) ? ApplicationTimeout : plan.RunTimeout;
    }

    private static bool MayStartServers(TestPlan plan) => plan.System.Services.Count > 1 || MayStartContainers(plan);
}
