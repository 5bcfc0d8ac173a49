using Quartz;

namespace Jobs;

public sealed class CountJob(Store store) : IJob
{
    public async Task RunAsync() => await store.RunAsync("UPDATE stock SET state = 'counted' WHERE id = 1");

    // Routes share the trials of equal background statements, so this one differs.
    public async ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken) =>
        await store.RunAsync("UPDATE stock SET state = 'counted' WHERE state = 'new'");
}
