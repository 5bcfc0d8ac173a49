using SimGraph.Soak.Tools.Bench.Storage;
using SimGraph.Storage.Log;

namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>
/// The upper bound that the log alone reaches with the same payloads and writers: either one log, or three parallel logs of which each
/// writer waits for two.
/// </summary>
internal sealed class LogCeiling(IReadOnlyList<IMeasuredLog> logs) : IMeasuredCluster
{
    public static ClusterContender One { get; } = new(
        "log alone", "group commit of one log: flushed before it is acknowledged, nothing replicated",
        static folder => OpenAsync(folder, 1));

    public static ClusterContender Three { get; } = new(
        "three logs", "three logs of this process side by side: two flushed before it is acknowledged, nothing sent",
        static folder => OpenAsync(folder, 3));

    public Func<byte[], Task> Connect() => async payload =>
    {
        int wanted = (logs.Count / 2) + 1;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (IMeasuredLog log in logs)
        {
            _ = AppendAsync(log);
        }

        await done.Task;

        async Task AppendAsync(IMeasuredLog log)
        {
            try
            {
                await log.AppendAsync(payload);
            }
            catch (Exception exception)
            {
                // Otherwise the write would wait forever for its majority.
                done.TrySetException(exception);
                return;
            }

            if (Interlocked.Decrement(ref wanted) == 0)
            {
                done.TrySetResult();
            }
        }
    };

    public async ValueTask DisposeAsync()
    {
        foreach (IMeasuredLog log in logs)
        {
            await log.DisposeAsync();
        }
    }

    public static async Task<List<IMeasuredLog>> OpenLogsAsync(string folder, int count)
    {
        LogContender contender = WriteAheadLogUnderTest.Contender("log", new WriteAheadLogOptions());
        var logs = new List<IMeasuredLog>();
        for (int i = 0; i < count; i++)
        {
            logs.Add(await contender.OpenAsync(Directory.CreateDirectory(Path.Join(folder, $"log-{i + 1}")).FullName));
        }

        return logs;
    }

    private static async Task<IMeasuredCluster> OpenAsync(string folder, int count) => new LogCeiling(await OpenLogsAsync(folder, count));
}
