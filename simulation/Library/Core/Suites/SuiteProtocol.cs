// A session passes a request to a test program in an environment variable. The program appends its replies to a file, as lines of JSON.

namespace SimGraph.Simulation.Suites;

/// <summary>Asks a test program to explore new seeds.</summary>
/// <param name="FirstSeeds">The tests to explore, each with the seed of its first batch. Other tests only report their names.</param>
/// <param name="Time">For how long each test begins more batches after its first one.</param>
/// <param name="ReplyFile">Receives the replies.</param>
/// <param name="Processor">Differs between programs that run concurrently, so that they pin themselves to different processors.</param>
internal sealed record SuiteRequest(Dictionary<string, ulong> FirstSeeds, TimeSpan Time, string ReplyFile, int Processor)
{
    public const string Variable = "SIMGRAPH_SUITE_REQUEST";

    /// <summary>Whether <see cref="Time"/> is a <see cref="CoyoteTestTime"/>, which also ends a test in the middle of a batch.</summary>
    public bool CutsBatches { get; init; }
}

/// <summary>The time of a test under Coyote. It counts from the end of the first schedule, which also compiles the code.</summary>
internal sealed class CoyoteTestTime(TimeSpan time, TimeProvider clock)
{
    private long? _begunAt;

    /// <summary>Call it after each schedule: the first call starts the time.</summary>
    public bool IsUp()
    {
        _begunAt ??= clock.GetTimestamp();
        return clock.GetElapsedTime(_begunAt.Value) >= time;
    }
}

/// <summary>A test replies once without a batch when it begins, and then once for each batch.</summary>
/// <param name="Test">Its name in commands and reports.</param>
/// <param name="Method">Its method, with the class.</param>
internal sealed record SuiteReply(string Test, string Method)
{
    public SuiteBatch? Batch { get; init; }

    public TimeSpan CpuTime { get; init; }

    public bool IsLast { get; init; }
}

/// <summary>
/// As many schedules or plans as <c>dotnet test</c> runs, or those up to the first failure or the end of the time. A batch depends only on
/// its seed. A single schedule does not, because Coyote's strategies learn from the earlier ones.
/// </summary>
internal sealed record SuiteBatch(long Runs, TimeSpan VirtualTime, SuiteFailure? Failure)
{
    /// <summary>Its schedules, if the test describes them.</summary>
    public IReadOnlyList<ScheduleContent> Schedules { get; init; } = [];
}

/// <summary>What has happened in one schedule under Coyote.</summary>
/// <param name="NewStates">Hashes of the states that no earlier schedule of the test has reached in this process.</param>
/// <param name="Events">Its faults and notable events, each in words and only once.</param>
internal sealed record ScheduleContent(IReadOnlyList<ulong> NewStates, IReadOnlyList<string> Events);

/// <summary>What ended a batch.</summary>
/// <param name="Message">For the report.</param>
/// <param name="Class">The class of the simulator's violation; null for a failure under Coyote.</param>
/// <param name="Check">The signature of that violation.</param>
/// <param name="Trace">The file with Coyote's schedule.</param>
internal sealed record SuiteFailure(string Message, int? Class = null, string? Check = null, string? Trace = null);
