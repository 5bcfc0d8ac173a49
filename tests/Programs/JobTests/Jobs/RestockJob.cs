using Quartz;

namespace Jobs;

public sealed class RestockJob(Store store) : IJob
{
    public ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken) => new(store.InsertTwoAsync());
}
