#pragma warning disable RS0030 // The exchange with a session takes real time and real files, outside of any run.

using System.Diagnostics;
using System.Text.Json;

namespace SimGraph.Simulation.Suites;

/// <summary>Runs a test on the seeds that a soak session requests, instead of on its fixed seed.</summary>
internal sealed class SuiteExploration(SuiteRequest request)
{
    // Spreads consecutive seeds, and those of shards and changes, over all 64 bits.
    private const ulong GoldenRatio = 0x9E3779B97F4A7C15;

    private CoyoteTestTime? _time;

    /// <summary>The current session, or null in an ordinary test run.</summary>
    public static SuiteExploration? Current => Environment.GetEnvironmentVariable(SuiteRequest.Variable) is { Length: > 0 } text
        ? new SuiteExploration(JsonSerializer.Deserialize<SuiteRequest>(text)!) : null;

    public int Processor => request.Processor;

    /// <summary>Whether the running test must begin no further schedule. Read it only after a schedule has ended.</summary>
    public bool CheckTimeIsUp() => _time?.IsUp() ?? false;

    /// <summary>Reports the test to the session, and explores it if the session requested that.</summary>
    /// <param name="name">The test's name. A session explores a test whose name begins with "planted" only if the user names it.</param>
    /// <param name="method">The test method with its class, by which the session selects it.</param>
    /// <param name="runBatch">Runs one batch with a well-distributed 64-bit seed.</param>
    public void Serve(string name, string method, Func<ulong, SuiteBatch> runBatch)
    {
        string test = string.Join('-', name.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries));
        var reply = new SuiteReply(test, method);
        string[] earlier = [.. File.ReadAllLines(request.ReplyFile).Select(line => JsonSerializer.Deserialize<SuiteReply>(line)!.Test)];
        if (earlier.Contains(test))
        {
            return;
        }

        Write(reply);
        if (!request.FirstSeeds.TryGetValue(test, out ulong seed))
        {
            return;
        }

        _time = request.CutsBatches ? new CoyoteTestTime(request.Time, TimeProvider.System) : null;
        var clock = Stopwatch.StartNew();
        while (!reply.IsLast)
        {
            TimeSpan before = Environment.CpuUsage.TotalTime;
            SuiteBatch batch = runBatch(unchecked(seed * GoldenRatio));
            seed += (ulong)batch.Runs;
            reply = reply with
            {
                Batch = batch,
                CpuTime = Environment.CpuUsage.TotalTime - before,
                IsLast = batch.Failure is not null || (request.CutsBatches ? CheckTimeIsUp() : clock.Elapsed >= request.Time),
            };
            Write(reply);
        }
    }

    private void Write(SuiteReply reply) => File.AppendAllText(request.ReplyFile, JsonSerializer.Serialize(reply) + "\n");
}
