using System.Collections.Concurrent;
using System.Text;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Results;

// A run is deterministic, so it has the same result if nothing that it has used has changed. The search above this class knows nothing of
// it: it asks for the same runs as ever, and judges their results again.
//
// An entry is named by what is known before its run, and lists the methods and files that the run has used. The result has whole rows and
// headers, which may be secret. So it is encrypted with a hash of all inputs, and a changed input shows as a key that does not fit.
//
// Inputs are observed, because a static call graph would miss dependency injection and mediators. Environment variables count even if the
// code does not use them, because the configuration of a host reads all of them. FreshCalls guards against an input that is missed.
/// <summary>Keeps the results of the runs that generate or try requests, for later commands. Thread-safe.</summary>
/// <param name="folder">The folder of the entries. A missing or damaged entry only costs its run.</param>
/// <param name="inputs">The inputs as they are now.</param>
internal sealed class ResultCache(string folder, Lazy<CurrentInputs> inputs)
{
    private readonly ContentCache _entries = new(folder, CacheLimits.Results);
    private readonly Lazy<EarlierInputs> _earlier = new(() => new(new ContentCache(folder, CacheLimits.Results), inputs.Value));
    private readonly FreshCalls _calls = new();

    // A command repeats a run only in order to check that it is deterministic, so it must not get its own result back.
    private readonly ConcurrentDictionary<string, bool> _executed = [];

    /// <summary>Executes a run, which starts its containers with the given function.</summary>
    public delegate (RunResult Result, bool MayBeKept) Execution(HostedRequest request, Func<ContainerRequest, PreparedContainer> prepare);

    /// <summary>False if every run is executed, and only refreshes its entry.</summary>
    public bool Reuses { get; init; } = true;

    /// <summary>Executes a run, unless an earlier command has had it with the same inputs.</summary>
    /// <param name="request">The run.</param>
    /// <param name="runtime">Identifies the runtime on which it would run.</param>
    /// <param name="prepare">Returns the server of a container, which may now be another version or have other data.</param>
    /// <param name="execute">Executes it.</param>
    public RunResult Run(HostedRequest request, string runtime, Func<ContainerRequest, PreparedContainer> prepare, Execution execute)
    {
        TestRun run = TestPlan.RunOf((TestPlan)request.Plan);
        bool mayBeReused = request is { SendsEvents: false, AsksForChoices: false } && (run.Target is not null || run.IsSearch);
        RunResult result = mayBeReused ? ReuseOrExecute(request, runtime, prepare, execute) : execute(request, prepare).Result;
        if (result is { Stopped: false, Workload: TestRunResult tests })
        {
            _calls.Observe(run, tests);
        }

        return result;
    }

    private RunResult ReuseOrExecute(
        HostedRequest request, string runtime, Func<ContainerRequest, PreparedContainer> prepare, Execution execute)
    {
        if (request.Plan.AllowedCalls is not [])
        {
            return Explained(execute(request, prepare).Result, new("some calls are allowed to leave the simulation"));
        }

        var plan = (TestPlan)request.Plan;
        string before = runtime + inputs.Value.Before(request), calls = plan.Test.IsSearch ? string.Empty : _calls.Of(plan.Test);
        RerunReason whyMissing = plan.Test.Target is { } target
            ? _earlier.Value.Exchange(target.Route, CurrentInputs.SetupOf(plan, runtime))
            : RerunReason.OtherRuns;
        (RunResult? known, string? change) = Find(before, calls, prepare);
        if (known is not null)
        {
            return known;
        }

        List<StartedContainer> containers = [];
        (RunResult result, bool mayBeKept) = execute(request with { ListsInputs = true }, wish =>
        {
            containers.Add(new(wish, prepare(wish)));
            return containers[^1].Answer;
        });
        if (mayBeKept)
        {
            Add(before, calls, result, containers);
        }

        return Explained(result, change is null ? whyMissing : new(change));
    }

    private RunResult Explained(RunResult result, RerunReason reason) => result.Workload is TestRunResult tests
        ? result with { Workload = tests with { Inputs = null, RerunReason = Reuses ? reason : null } }
        : result;

    /// <summary>Returns the result of an entry, or the change that has made it stale. Both are null without an entry.</summary>
    private (RunResult? Result, string? Change) Find(string before, string calls, Func<ContainerRequest, PreparedContainer> prepare)
    {
        using FileStream? file = Reuses && !_executed.ContainsKey(before) ? _entries.Open(NameOf(before)) : null;
        using BinaryReader? reader = file is null ? null : new BinaryReader(file);
        if (reader is null || EncryptedRecord.Read<Header>(reader, before) is not { } header)
        {
            return default;
        }

        NamedInput[] current = inputs.Value.Of(header.Used);
        if (EncryptedRecord.Read<Entry>(reader, before + NamedInput.HashOf(current)) is not { } entry)
        {
            return (null, header.Digests.DescribeChangesTo(InputDigests.Of(current)) ?? "a method or a file has changed");
        }

        if (entry.Containers.FirstOrDefault(HasChanged) is { } container)
        {
            return (null, $"the server {container.Request.Image} or its initial data has changed");
        }

        return entry.Calls == calls
            ? (entry.World with { Workload = entry.Tests with { IsReused = true } }, null)
            : (null, "the requests now make other calls");

        bool HasChanged(StartedContainer one) => RecordCodec.Encode(prepare(one.Request)) != RecordCodec.Encode(one.Answer);
    }

    /// <summary>Keeps a result, unless the real machine may have caused it, for example by its speed or its memory.</summary>
    private void Add(string before, string calls, RunResult result, List<StartedContainer> containers)
    {
        bool isComplete = result is { Stopped: false, Violation: null or { Name: HostedChecks.CollectionRace } }
            && result.Workload is not TestRunResult { Http.Generated.IsCutShort: true };
        if (!isComplete || result.Workload is not TestRunResult { Inputs: { } used, Verdict: not TestVerdict.NotSimulated } tests)
        {
            return;
        }

        byte[] entry = RecordCodec.ToBytes(new Entry(result with { Workload = null }, tests with { Inputs = null }, containers, calls));
        bool IsInResult(string source) => entry.AsSpan().IndexOf(Encoding.UTF8.GetBytes(source)) >= 0;

        // This process has read the files with secrets, and they decide what the result hides.
        used = used with { Paths = [.. used.Paths.Union(tests.SecretFiles)], Sources = [.. inputs.Value.Code.Sources.Where(IsInResult)] };
        _executed[before] = true;
        NamedInput[] current = inputs.Value.Of(used);
        byte[] header = RecordCodec.ToBytes(new Header(used, InputDigests.Of(current)));
        _entries.Add(
            NameOf(before), [.. EncryptedRecord.Of(header, before), .. EncryptedRecord.Of(entry, before + NamedInput.HashOf(current))]);
    }

    private static string NameOf(string before) => ContentCache.KeyOf([], "name", before);

    private sealed record StartedContainer(ContainerRequest Request, PreparedContainer Answer);

    private sealed record Header(RunInputs Used, InputDigests Digests);

    private sealed record Entry(RunResult World, TestRunResult Tests, IReadOnlyList<StartedContainer> Containers, string Calls);
}
