using System.Collections.Concurrent;
using System.Text;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Results;

// A run is deterministic, so it has the same result if nothing that it has used has changed. The search above this class knows nothing of
// it: it asks for the same runs as ever, and judges their results again.
//
// An entry is named by what is known before its run, and lists the methods and files that the run has used. The result has whole rows and
// headers, which may be secret. So it is encrypted with a hash of all inputs, and a changed input shows as a key that does not fit.
//
// Inputs are observed, because a static call graph would miss dependency injection and mediators. Environment variables count even if the
// code does not use them, because the configuration of a host reads all of them.
/// <summary>Keeps the results of the runs that try requests, for later commands. Thread-safe.</summary>
/// <param name="folder">The folder of the entries. A missing or damaged entry only costs its run.</param>
/// <param name="inputs">The inputs as they are now.</param>
internal sealed class ResultCache(string folder, Lazy<CurrentInputs> inputs)
{
    private readonly ContentCache _entries = new(folder, CacheLimits.Results);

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
        bool triesRequest = request is { SendsEvents: false, AsksForChoices: false, Plan.Test.Requests.Target: not null };
        bool mayLeaveSimulation = request.Plan.AllowedCalls is not [];
        if (!triesRequest || mayLeaveSimulation)
        {
            return execute(request, prepare).Result;
        }

        string before = runtime + inputs.Value.Before(request);
        if (Find(before, prepare) is { } known)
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
            Add(before, result, containers);
        }

        return result.Workload is TestRunResult tests ? result with { Workload = tests with { Inputs = null } } : result;
    }

    private RunResult? Find(string before, Func<ContainerRequest, PreparedContainer> prepare)
    {
        using FileStream? file = Reuses && !_executed.ContainsKey(before) ? _entries.Open(NameOf(before)) : null;
        if (file is null)
        {
            return null;
        }

        using var reader = new BinaryReader(file);
        if (EncryptedRecord.Read<RunInputs>(reader, before) is not { } used
            || EncryptedRecord.Read<Entry>(reader, before + inputs.Value.Of(used)) is not { } entry)
        {
            return null;
        }

        bool hasSameServers = entry.Containers.All(one => RecordCodec.Encode(prepare(one.Request)) == RecordCodec.Encode(one.Answer));
        return hasSameServers ? entry.World with { Workload = entry.Tests with { IsReused = true } } : null;
    }

    /// <summary>Keeps a result, unless the real machine may have caused it, for example by its speed or its memory.</summary>
    private void Add(string before, RunResult result, List<StartedContainer> containers)
    {
        bool isComplete = result is { Stopped: false, Violation: null or { Name: HostedChecks.CollectionRace } };
        if (!isComplete || result.Workload is not TestRunResult { Inputs: { } used, Verdict: not TestVerdict.NotSimulated } tests)
        {
            return;
        }

        byte[] entry = RecordCodec.ToBytes(new Entry(result with { Workload = null }, tests with { Inputs = null }, containers));
        bool IsInResult(string source) => entry.AsSpan().IndexOf(Encoding.UTF8.GetBytes(source)) >= 0;
        used = used with { Sources = [.. inputs.Value.Code.Sources.Where(IsInResult)] };
        _executed[before] = true;
        _entries.Add(
            NameOf(before),
            [.. EncryptedRecord.Of(RecordCodec.ToBytes(used), before), .. EncryptedRecord.Of(entry, before + inputs.Value.Of(used))]);
    }

    private static string NameOf(string before) => ContentCache.KeyOf([], "name", before);

    private sealed record StartedContainer(ContainerRequest Request, PreparedContainer Answer);

    private sealed record Entry(RunResult World, TestRunResult Tests, IReadOnlyList<StartedContainer> Containers);
}
