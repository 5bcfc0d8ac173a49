using Quartz;

namespace Jobs;

public sealed class CountJob(Store store) : IJob
{
    public async Task RunAsync() => await store.RunAsync("UPDATE stock SET state = 'counted' WHERE id = 1");

    // It sends the same statement as the job of Hangfire, but needs trials of its own.
    public async ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken) => await RunAsync();
}
